// A leader counts the sessions that it expires, but names none. A count is shown in the row of the sessions that ended
// at that time. If it may belong to several rows, or to none, it gets a row of its own.

import type { ExpiriesEntry } from '@vivarium/contract';
import { ENDED_TOGETHER_MS, type ExpiryCount, mayHaveExpired, SLOW_REPLY_MS } from '@vivarium/timeline';
import { chainsOf } from './chains.ts';
import type { Removal } from './removals.ts';

/** A count belongs to a row if the other sessions that ended at that time make up less than this share of it. */
const OTHERS_SHARE = 0.1;
/** A count that lies within this time of a row's sessions is "around that time", ms. */
const AROUND_MS = 7_000;

type Row = readonly Removal[];

/** Sessions of one row that ended at about the same time, and may have expired. */
interface Burst {
  /** Null for sessions that the filters leave out. */
  readonly row: Row | null;
  readonly fromMs: number;
  readonly atMs: number;
  readonly size: number;
  readonly expired: number;
}

export interface LeaderCounts {
  readonly byRow: ReadonlyMap<Row, number>;
  /** The rows for which the leader counted more expiries than Vivarium knows sessions. */
  readonly exceeded: ReadonlySet<Row>;
  /** The counts that no row accounts for. */
  readonly entries: readonly ExpiriesEntry[];
}

const sum = (counts: readonly number[]): number => counts.reduce((all, each) => all + each, 0);

/**
 * @param unlisted the removals that are in none of the `rows`
 * @param expiries the leader's counts without Vivarium's own sessions
 * @param readUntilMs until when polling has shown the ends of sessions
 */
export function assignLeaderCounts(
  rows: readonly Row[],
  unlisted: Row,
  expiries: readonly ExpiryCount[],
  readUntilMs: number | null,
): LeaderCounts {
  const byRow = new Map<Row, number>();
  const exceeded = new Set<Row>();
  if (expiries.length === 0) return { byRow, exceeded, entries: [] };
  const bursts = [...rows.flatMap((row) => burstsOf(row, row)), ...burstsOf(unlisted, null)];
  const unassigned: (ExpiryCount & { readonly firstAtMs: number })[] = [];
  for (const counted of expiries) {
    const around = bursts
      .filter(({ fromMs, atMs }) => atMs >= counted.fromMs && fromMs <= counted.atMs + SLOW_REPLY_MS)
      .sort((a, b) => b.size - a.size);
    const { count } = counted;
    const row = around[0]?.row;
    const sizeOf = (listed: readonly Burst[]): number => sum(listed.map(({ size }) => size));
    if (count > sizeOf(around)) for (const each of around) if (each.row) exceeded.add(each.row);
    const others = sizeOf(around.filter((each) => each.row !== row));
    const own = around.filter((each) => each.row === row);
    const isClose = own.some(
      ({ fromMs, atMs }) => counted.fromMs >= fromMs - AROUND_MS && counted.atMs <= atMs + AROUND_MS,
    );
    // A count spans many seconds, in which sessions may have expired that no poll has shown.
    const isAccounted = count <= sizeOf(own) && readUntilMs !== null && readUntilMs >= counted.atMs;
    if (row && others < OTHERS_SHARE * count && (isClose || isAccounted))
      byRow.set(row, (byRow.get(row) ?? 0) + count);
    else if (count > sum(around.map(({ expired }) => expired)))
      unassigned.push({ ...counted, firstAtMs: counted.fromMs });
  }
  const entries = chainsOf(
    unassigned,
    () => '',
    () => 0,
  ).map(
    (chain): ExpiriesEntry => ({
      kind: 'expiries',
      fromMs: (chain[0] as ExpiryCount).fromMs,
      atMs: Math.max(...chain.map(({ atMs }) => atMs)),
      count: sum(chain.map(({ count }) => count)),
    }),
  );
  return { byRow, exceeded, entries };
}

function burstsOf(removals: Row, row: Row | null): Burst[] {
  const possible = removals.filter(({ how, end }) => (end ? mayHaveExpired(end) : how !== 'closed'));
  return chainsOf(
    possible,
    () => '',
    () => ENDED_TOGETHER_MS,
  ).map((chain) => ({
    row,
    fromMs: (chain[0] as Removal).firstAtMs,
    atMs: chain.reduce((last, { atMs }) => Math.max(last, atMs), 0),
    size: chain.length,
    expired: chain.filter(({ how }) => how === 'expired').length,
  }));
}
