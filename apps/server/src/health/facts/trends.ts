/** A rate needs samples that are this far apart, ms. */
const SPAN_MIN_MS = 4_000;
/** A rate covers one to two of these periods, once that much has been observed, ms. */
const PERIOD_MS = 12 * 3_600_000;

export interface Trend {
  readonly perSecond: number;
  readonly spanMs: number;
  /** Number of samples in a row, up to the latest, that were higher than the one before. */
  readonly rises: number;
}

interface Sample {
  readonly atMs: number;
  readonly value: number;
}

interface Series {
  readonly first: Sample;
  readonly middle: Sample;
  readonly last: Sample;
  readonly rises: number;
}

/** Computes the rates of counts that only rise. A count that falls, or is missing from a round, starts again. */
export class Trends {
  #before = new Map<string, Series>();
  #current = new Map<string, Series>();

  nextRound(): void {
    this.#before = this.#current;
    this.#current = new Map();
  }

  /** Records a sample. Returns null until a rate is known. */
  note(key: string, value: number, atMs: number): Trend | null {
    const series = continued(this.#before.get(key), { atMs, value });
    this.#current.set(key, series);
    const { first, last, rises } = series;
    const spanMs = last.atMs - first.atMs;
    if (spanMs < SPAN_MIN_MS) return null;
    return { perSecond: (1_000 * (last.value - first.value)) / spanMs, spanMs, rises };
  }
}

function continued(old: Series | undefined, last: Sample): Series {
  if (old === undefined || last.value < old.last.value) return { first: last, middle: last, last, rises: 0 };
  if (last.atMs <= old.last.atMs) return old;
  const rises = last.value > old.last.value ? old.rises + 1 : 0;
  const isDue = last.atMs - old.middle.atMs >= PERIOD_MS;
  return isDue ? { first: old.middle, middle: last, last, rises } : { ...old, last, rises };
}

/** Estimates when `left` is used up. The result is empty without a rate, or if that takes more than ten years. */
export function dueIn(left: number, trend: Trend | null, fromMs: number): { dueMs?: number } {
  const ms = (1_000 * left) / (trend?.perSecond ?? 0);
  return ms > 0 && ms < 3_650 * 86_400_000 ? { dueMs: Math.round(fromMs + ms) } : {};
}
