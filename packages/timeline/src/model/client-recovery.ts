import type { ClientCount } from './clients.ts';

/**
 * - `counting`: clients are reconnecting, or their number has not been steady for long enough.
 * - `missing`: the steady level is lower than before by more than the usual fluctuation.
 * - `back`: it is about the same as before.
 * - `more`: it is higher than before, so new clients may hide missing ones.
 * - `unknown`: not all members could be counted, or the earlier count is too old to compare.
 */
export type ClientVerdict = 'counting' | 'missing' | 'back' | 'more' | 'unknown';

/** The clients after an outage, compared with those before it. Further outages join it until the clients are back. */
export interface ClientRecovery {
  /** Start of the first outage by the wall clock, which also identifies the recovery. */
  readonly sinceMs: number;
  /** Names of the members that were down or did not answer. */
  readonly members: string[];
  readonly verdict: ClientVerdict;
  /** The steady level before the outage. It includes recent connections unless they count as `transient`. */
  readonly before: number;
  /** The steady level after it, or the latest total while counting; null until there is one. */
  readonly after: number | null;
  /** The largest difference between two steady levels that counts as no change. */
  readonly fluctuation: number;
  /** Connections that opened shortly before the outage and are gone. They are not part of `before`. */
  readonly transient: number;
  /** Connections that are too new to be part of `after`. Only counted while clients are missing. */
  readonly unconfirmed: number;
  /** Whether a member does not answer, so that missing clients may still be connected to it. */
  readonly hasSilentMember: boolean;
  /** Since when the total has been at its earlier level; null unless the verdict is `back`. */
  readonly backMs: number | null;
  /** When the verdict last changed, or when the observation ended. */
  readonly asOfMs: number;
  /** Whether the observation has ended. Until then, any verdict can change. */
  readonly isFinal: boolean;
}

/** The clients before an outage. */
export interface ClientBaseline {
  /** The last moment at which they were undisturbed, by the wall clock. */
  readonly atMs: number;
  readonly steady: number;
  /** The level including connections that were too new to be steady, but older than most jobs. */
  readonly lasting: number;
  /** The total at `atMs`, including connections that had only just opened. */
  readonly latest: number;
  readonly fluctuation: number;
  /** Set if the baseline cannot be compared with later totals. */
  readonly isUnreliable: boolean;
}

export interface ClientHistory {
  /** The clients of all members together, oldest first. */
  readonly totals: readonly ClientCount[];
  /** Ids of the members that have served since they were last out. */
  readonly serving: readonly number[];
  /** The latest recoveries, oldest first. Only the last one can still be observed. */
  readonly recoveries: readonly ClientRecovery[];
  /** Present while the last recovery is observed. `changedMs` is when a member last went out or returned. */
  readonly observation?: { readonly baseline: ClientBaseline; readonly changedMs: number } | undefined;
}
