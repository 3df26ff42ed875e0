import type { LogTime } from './log-line.ts';

/** Equal entries that were logged together. A burst, as when all clients reconnect, is a single occasion. */
export interface Occasion<Time = number> {
  readonly at: Time;
  readonly count: number;
}

export interface Rate {
  readonly count: number;
  readonly spanMs: number;
}

export interface Recurrence {
  /** Least number of occasions within an hour. */
  readonly least: number;
  /** It has stopped after this time without an entry, or after three of its usual intervals if that is longer. */
  readonly calmMs: number;
}

const OCCASION_MS = 1_500;
const OCCASIONS_MAX = 30;
const WINDOW_MS = 3_600_000;
const MISSED_INTERVALS = 3;
const OF_WARNINGS: Recurrence = { least: 5, calmMs: 30_000 };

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

/** Returns the rate of an entry that keeps coming; null if it is rare or has stopped. `nowMs` is by the log's clock. */
export function rateOf(
  occasions: readonly Occasion[],
  nowMs: number,
  { least, calmMs }: Recurrence = OF_WARNINGS,
): Rate | null {
  const recent = occasions.filter(({ at }) => Math.abs(nowMs - at) < WINDOW_MS);
  const [first, last] = [recent[0], recent.at(-1)];
  if (first === undefined || last === undefined || recent.length < least) return null;
  const spanMs = last.at - first.at;
  const intervalMs = spanMs / Math.max(1, recent.length - 1);
  if (nowMs - last.at > Math.max(calmMs, MISSED_INTERVALS * intervalMs)) return null;
  return { count: recent.reduce((sum, { count }) => sum + count, 0), spanMs };
}
