import type { GroupFacts } from '@vivarium/contract';

/** A period in which a group member was present, clipped to the time span of the chart. */
export interface Stay {
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether `fromMs` is the time at which the member joined; false if it joined at an earlier or unknown time. */
  readonly isBeginSeen: boolean;
  readonly isHere: boolean;
}

export interface Presence {
  readonly id: string;
  readonly isHere: boolean;
  readonly stays: readonly Stay[];
}

export interface PresenceStrip {
  readonly fromMs: number;
  readonly toMs: number;
  readonly rows: readonly Presence[];
}

/** Longest time span that the chart of group membership shows, ms. */
const STRIP_MS = 600_000;
/** Shortest time span that the chart shows, ms. Otherwise the first few seconds would fill its whole width. */
const STRIP_LEAST_MS = 60_000;

/** Computes when each member was present. Current members are listed first, then former members, most recent first. */
export function presenceStrip({ members, moves, observedSinceMs }: GroupFacts, nowMs: number): PresenceStrip {
  const fromMs = Math.min(Math.max(observedSinceMs, nowMs - STRIP_MS), nowMs - STRIP_LEAST_MS);
  const present = new Map(members.map((member) => [member.id, member]));
  const ids = new Set([...members.map(({ id }) => id), ...moves.map(({ id }) => id)]);
  const rows = [...ids].map((id) => {
    const own = moves.filter((move) => move.id === id);
    const stays: Stay[] = [];
    let sinceMs: number | null = own[0]?.what === 'left' || own.length === 0 ? fromMs : null;
    let isBeginSeen = false;
    for (const { atMs, what } of own) {
      if (what === 'joined') {
        sinceMs = atMs;
        isBeginSeen = true;
      } else if (sinceMs !== null) {
        stays.push({ fromMs: sinceMs, toMs: atMs, isBeginSeen, isHere: false });
        sinceMs = null;
      }
    }
    const member = present.get(id);
    if (member !== undefined) {
      // If the join was not observed, use the creation time of the znode.
      const beganMs = isBeginSeen && sinceMs !== null ? sinceMs : member.sinceMs;
      stays.push({ fromMs: beganMs, toMs: nowMs, isBeginSeen: true, isHere: true });
    }
    return { id, isHere: member !== undefined, stays: cut(stays, fromMs) };
  });
  const shown = rows.filter(({ stays }) => stays.length > 0);
  shown.sort((a, b) => Number(b.isHere) - Number(a.isHere) || endOf(b) - endOf(a) || (a.id < b.id ? -1 : 1));
  return { fromMs, toMs: nowMs, rows: shown };
}

function endOf({ isHere, stays }: Presence): number {
  return isHere ? 0 : (stays.at(-1)?.toMs ?? 0);
}

function cut(stays: readonly Stay[], fromMs: number): Stay[] {
  return stays
    .filter(({ toMs }) => toMs > fromMs)
    .map((stay) => (stay.fromMs < fromMs ? { ...stay, fromMs, isBeginSeen: false } : stay));
}
