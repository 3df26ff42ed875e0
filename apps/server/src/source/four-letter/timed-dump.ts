import type { Dump } from './parse-dump.ts';
import { type ComingTime, serverClock } from './server-clock.ts';

/** A member's answer to the four-letter command `dump`, with its times converted to our clock. */
export interface TimedDump {
  readonly expiries: ReadonlyMap<bigint, number | null>;
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]>;
}

/** @param bound see `serverClock` */
export function timedDump(
  dump: Dump,
  timeouts: ReadonlyMap<bigint, number>,
  atMs: number,
  bound?: 'latest',
): TimedDump {
  const { expiries, ephemerals } = dump;
  const toOurs = serverClock(comingIn(dump, timeouts), atMs, bound);
  const ours = [...expiries].map(([id, time]): [bigint, number | null] => [id, time && toOurs(time)]);
  return { expiries: new Map(ours), ephemerals };
}

/**
 * Returns the future times in a `dump` answer, such as session expiries. Each has a bound, `withinMs`, on how far in
 * the future it can be. The caller uses these bounds to estimate the offset of the member's clock.
 *
 * A session expires within its timeout plus one tick, because members round expiry times up to a whole tick. With the
 * default configuration, a tick is at most half of the timeout.
 */
function comingIn({ expiries, coming }: Dump, timeouts: ReadonlyMap<bigint, number>): readonly ComingTime[] {
  const buckets = coming.filter(({ withinMs }) => withinMs === null).map(({ time }) => time.ms);
  const times = [...new Set(buckets)].sort((a, b) => a - b);
  const gaps = times.slice(1).map((ms, index) => ms - (times[index] as number));
  const gapMs = Math.min(...gaps);
  const ofSessions = [...expiries].flatMap(([id, time]): ComingTime[] => {
    const timeoutMs = timeouts.get(id);
    if (time === null || timeoutMs === undefined) return [];
    return [{ time, withinMs: timeoutMs + Math.min(gapMs, timeoutMs / 2) }];
  });
  return [...coming, ...ofSessions];
}

/**
 * Merges the reports of all members. If their lists of ephemeral nodes differ because one is behind, the longer list is
 * used.
 */
export function mergeDumps(dumps: readonly TimedDump[]): TimedDump {
  const expiries = new Map<bigint, number | null>();
  const ephemerals = new Map<bigint, readonly string[]>();
  for (const dump of dumps) {
    for (const [id, expiresMs] of dump.expiries)
      if (expiresMs !== null || !expiries.has(id)) expiries.set(id, expiresMs);
    for (const [id, paths] of dump.ephemerals) {
      if (paths.length >= (ephemerals.get(id)?.length ?? 0)) ephemerals.set(id, paths);
    }
  }
  return { expiries, ephemerals };
}
