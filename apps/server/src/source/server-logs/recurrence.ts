import { HOUR_MS } from '@vivarium/timeline';
import type { LogTime } from './log-line.ts';

/** Equal entries that were logged together. A burst, as when all clients reconnect, is a single occasion. */
export interface Occasion<Time = number> {
  readonly at: Time;
  readonly count: number;
}

export interface RecurrenceRate {
  readonly count: number;
  readonly spanMs: number;
  /** The usual time without an entry. */
  readonly pauseMs: number;
}

export interface Recurrence {
  /** Least number of occasions within an hour. */
  readonly least: number;
  /** It has stopped after this time without an entry, or after three of its usual pauses if that is longer. */
  readonly resolveAfterMs: number;
}

const OCCASION_MS = 1_500;
const OCCASIONS_MAX = 30;
const WINDOW_MS = HOUR_MS;
const MISSED_PAUSES = 3;
/** The runs of a scheduled job are evenly spaced, to within this share of their interval. */
const JITTER = 0.05;
const OF_WARNINGS: Recurrence = { least: 5, resolveAfterMs: 30_000 };

/** Adds an entry to the latest occasions, which are sorted oldest first. */
export function withEntry(
  occasions: readonly Occasion<LogTime>[],
  at: LogTime | null,
): readonly Occasion<LogTime>[] {
  if (at === null) return occasions;
  const last = occasions.at(-1);
  return last !== undefined && Math.abs(at.ms - last.at.ms) < OCCASION_MS
    ? occasions.with(-1, { ...last, count: last.count + 1 })
    : [...occasions.slice(1 - OCCASIONS_MAX), { at, count: 1 }];
}

/** Sorts the occasions of several logs, and joins those that came together. */
export function occasionsOf(all: readonly Occasion[]): Occasion[] {
  const joined: Occasion[] = [];
  for (const each of all.toSorted((a, b) => a.at - b.at)) {
    const last = joined.at(-1);
    if (last === undefined || each.at - last.at >= OCCASION_MS) joined.push(each);
    else joined[joined.length - 1] = { at: last.at, count: last.count + each.count };
  }
  return joined;
}

/** Returns the rate of an entry that keeps coming; null if it is rare or has stopped. `nowMs` is by the log's clock. */
export function rateOf(
  occasions: readonly Occasion[],
  nowMs: number,
  { least, resolveAfterMs }: Recurrence = OF_WARNINGS,
): RecurrenceRate | null {
  const recent = occasions.filter(({ at }) => Math.abs(nowMs - at) < WINDOW_MS);
  if (recent.length < Math.max(1, least)) return null;
  const rate = measured(recent);
  return silenceOf(recent, nowMs) > Math.max(resolveAfterMs, MISSED_PAUSES * rate.pauseMs) ? null : rate;
}

/** Like `rateOf`, for a job that fails in each run, however rare. The purge runs at most once an hour. */
export function scheduledRateOf(occasions: readonly Occasion[], nowMs: number): RecurrenceRate | null {
  if (occasions.length < OF_WARNINGS.least) return null;
  const runs = occasions.slice(-OF_WARNINGS.least);
  const rate = measured(runs);
  const isEven = pausesOf(runs).every((ms) => Math.abs(ms - rate.pauseMs) <= JITTER * rate.pauseMs);
  return isEven && silenceOf(runs, nowMs) <= (1 + JITTER) * rate.pauseMs ? rate : null;
}

function measured(occasions: readonly Occasion[]): RecurrenceRate {
  const pauses = pausesOf(occasions).sort((a, b) => b - a);
  return {
    count: occasions.reduce((sum, { count }) => sum + count, 0),
    spanMs: pauses.reduce((sum, ms) => sum + ms, 0),
    // The longest pause may only separate a series from a stray entry.
    pauseMs: pauses[1] ?? 0,
  };
}

function pausesOf(occasions: readonly Occasion[]): number[] {
  return occasions.map(({ at }, n) => at - (occasions[n - 1]?.at ?? at)).slice(1);
}

function silenceOf(occasions: readonly Occasion[], nowMs: number): number {
  return nowMs - (occasions.at(-1)?.at ?? nowMs);
}
