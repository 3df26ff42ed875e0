import type { Reason } from '../reason/reason.ts';

/**
 * A problem in the configuration of an ensemble, as one of its members sees it. It lasts until somebody
 * changes the configuration.
 */
export type StandingFault =
  /** The number of voters is even. Such an ensemble tolerates no more failures than it would with one voter fewer. */
  | { readonly kind: 'evenVoters'; readonly voters: number }
  /**
   * Two servers use the same server id. `address` is the address that the second server reports; null if it reports
   * none.
   */
  | { readonly kind: 'sidTwice'; readonly sid: number; readonly address: string | null }
  /**
   * Server `by` and the reporting member have different `server.<sid>` lines. `theirs` is the line of `by`, `ours` that
   * of the reporting member; either is null if the line is missing.
   */
  | {
      readonly kind: 'listsDiffer';
      readonly by: number;
      readonly sid: number;
      readonly theirs: string | null;
      readonly ours: string | null;
    }
  /**
   * The reporting member cannot connect with the member at `at`, because one of them rejects the other's certificate or
   * login. `at` is host:port if the reporting member opened the connection, otherwise only the host.
   */
  | { readonly kind: 'memberRefused'; readonly at: string; readonly reason: Reason };

/** Returns a key that identifies a fault, regardless of which member reports it. */
export function faultKey(fault: StandingFault): string {
  if (fault.kind === 'evenVoters') return fault.kind;
  if (fault.kind === 'memberRefused') return `${fault.kind} ${fault.at} ${fault.reason.code}`;
  return fault.kind === 'sidTwice' ? `${fault.kind} ${fault.sid}` : `${fault.kind} ${fault.by} ${fault.sid}`;
}
