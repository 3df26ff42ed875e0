import type { Member, MemberInput } from '@vivarium/engine';

/** Passes an input to the member's state machine and executes the I/O that it requests. */
export type MemberStep = (input: MemberInput) => void;

/**
 * The methods of `Member` that the server process uses: `step` drives the state machine, and the others supply data for
 * four-letter commands and metrics.
 */
export type MemberPort = Pick<
  Member,
  | 'step'
  | 'view'
  | 'connectionViews'
  | 'sessionViews'
  | 'quotaViews'
  | 'ephemerals'
  | 'watchesByPath'
  | 'watchesBySession'
  | 'watchViews'
  | 'resetStatistics'
  | 'resetConnectionStatistics'
  | 'checkAdministrator'
>;
