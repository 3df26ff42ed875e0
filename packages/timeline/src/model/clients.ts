import type { ClientRecovery } from './client-recovery.ts';
import type { StateReason } from './condition.ts';
import type { StateChange } from './state-change.ts';

/** Most clients have found another member this long after theirs has stopped serving, ms. */
export const CLIENTS_MOVING_MS = 8_000;

/** A member's number of client connections, without Vivarium's own, from a time until the next count. */
export interface ClientCount {
  /** By the wall clock. */
  readonly sinceMs: number;
  /** Null if it is unknown. */
  readonly count: number | null;
}

/** A member with its client counts, as this package and the API both have it. */
export interface CountedMember {
  readonly server?: number | null;
  readonly condition?: { readonly reason: StateReason };
  readonly clientCounts?: readonly ClientCount[];
}

/** Returns a member's client connections without Vivarium's own: 0 if it is down or not serving, null if unknown. */
export function clientCountOf({ condition, clientCounts }: CountedMember): number | null {
  // A frozen leader may still hold connections after the others have replaced it, like a frozen follower.
  if (condition?.reason === 'leftOut') return null;
  return clientCounts?.at(-1)?.count ?? null;
}

/** Returns the clients of all members, or null if a count is unknown. Addresses that are not members are ignored. */
export function totalClientsOf(members: readonly CountedMember[]): number | null {
  return sumOfCounts(members.filter(({ server }) => server !== null).map(clientCountOf));
}

/** Returns null if there is no count, or if one is unknown. */
export function sumOfCounts(counts: readonly (number | null)[]): number | null {
  if (counts.length === 0 || counts.includes(null)) return null;
  return counts.reduce<number>((sum, count) => sum + (count ?? 0), 0);
}

/** The total before a failover and the highest total after it, which a short job can have raised. */
export interface HighestClientTotal {
  readonly before: number;
  readonly after: number;
  /** When that total was first counted, and when the counting ended, in ms since the start of the record. */
  readonly afterTMs: number;
  readonly untilTMs: number;
  /** Set if a member could not be counted, so that clients may have moved out of sight or come from there. */
  readonly isPartial: boolean;
}

export interface RecordedClients {
  /** The totals before and after. A stored record may have only `highestTotal`. */
  readonly recovery?: ClientRecovery | undefined;
  readonly highestTotal?: HighestClientTotal | undefined;
  /** By member id. Each list begins with the count from before the failover. */
  readonly counts: Readonly<Record<number, readonly ClientCount[]>>;
  /** By member id: its changes after the end of its lane, until the last count. Clients may return to a restarted member. */
  readonly laterChanges?: Readonly<Record<number, readonly StateChange[]>>;
}
