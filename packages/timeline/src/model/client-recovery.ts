import type { ClientCount } from './clients.ts';

/**
 * - `counting`: the record is open, or it ended before clients had time to reconnect.
 * - `missing`: the total is clearly lower than before, although clients have had time to reconnect.
 * - `back`: the final total is about the same as before.
 * - `more`: the final total is clearly higher.
 * - `unknown`: not all members were counted.
 */
export type ClientVerdict = 'counting' | 'missing' | 'back' | 'more' | 'unknown';

/** The number of client connections before and after one outage. The contract's `clientRecovery` describes each field. */
export interface ClientRecovery {
  readonly sinceMs: number;
  readonly members: string[];
  readonly verdict: ClientVerdict;
  readonly before: number;
  readonly beforeOn?: string[];
  readonly after: number | null;
  readonly afterOn?: string[];
  readonly fluctuation: number;
  readonly hasSilentMember: boolean;
  readonly backMs: number | null;
  readonly asOfMs: number;
  readonly isFinal: boolean;
}

/** The clients of all counted members together. The count is null if no member was counted. */
export interface ClientTotal extends ClientCount {
  /** Names of the counted members; undefined if all were counted. */
  readonly on: string[] | undefined;
  /** The latest poll that showed this total. */
  readonly polledMs: number;
}

/** The state of the open record. */
export interface ClientObservation {
  /** The last moment before the outage at which it cannot have affected the clients. */
  readonly calmMs: number;
  /** Since when the ensemble has been serving; null while it is not. */
  readonly resumedMs: number | null;
  /** Id of the failover record of this outage, if it has one. */
  readonly failover: number | null;
}

export interface ClientHistory {
  /** Oldest first. */
  readonly totals: readonly ClientTotal[];
  /** Ids of the members that have served since they were last out. */
  readonly serving: readonly number[];
  /** The latest records, oldest first. Only the last one can be open. */
  readonly recoveries: readonly ClientRecovery[];
  /** Present while the last record is open. */
  readonly observation?: ClientObservation | undefined;
}
