import { DAY_MS } from '@vivarium/timeline';
import { Samples } from './samples.ts';

/** A rate needs samples that are this far apart, ms. */
const SPAN_MIN_MS = 4_000;
const SAMPLES_PER_WINDOW = 15;

interface Run {
  /** When the count last fell, or was first seen. */
  readonly sinceMs: number;
  /** Number of samples in a row, up to the latest, that were higher than the one before. */
  readonly rises: number;
}

export interface Trend extends Run {
  readonly perSecond: number;
  /** The time that the rate covers, and the count at its start. */
  readonly spanMs: number;
  readonly from: number;
}

/** Computes the rates of counts while they rise. A count that falls, or is missing from a round, starts again. */
export class Trends {
  readonly #samples: Samples<Run & { readonly count: number }>;
  readonly #noted = new Set<string>();

  /** @param windowMs the time that a rate covers once that much has been observed. Default: a day. */
  constructor(windowMs = DAY_MS) {
    this.#samples = new Samples({ windowMs, apartMs: windowMs / SAMPLES_PER_WINDOW });
  }

  nextRound(): void {
    for (const key of this.#samples.series.keys()) if (!this.#noted.delete(key)) this.#samples.forget(key);
  }

  /** Keeps the samples of a count that is unknown in this round. */
  skip(key: string): void {
    if (this.#samples.series.has(key)) this.#noted.add(key);
  }

  /** Records a sample. Returns null until a rate is known. */
  note(key: string, count: number, atMs: number): Trend | null {
    this.#noted.add(key);
    const last = this.#samples.of(key).at(-1);
    const isNew = last === undefined || count < last.value.count;
    if (isNew) this.#samples.forget(key);
    let { sinceMs, rises } = isNew ? { sinceMs: atMs, rises: 0 } : last.value;
    if (!isNew && atMs > last.atMs) rises = count > last.value.count ? rises + 1 : 0;
    const [first] = this.#samples.add({ atMs, value: { count, sinceMs, rises } }, key);
    if (first === undefined || atMs - first.atMs < SPAN_MIN_MS) return null;
    const [from, spanMs] = [first.value.count, atMs - first.atMs];
    return { perSecond: (1_000 * (count - from)) / spanMs, spanMs, from, sinceMs, rises };
  }
}

/** Estimates when `left` is used up. The result is empty without a rate, or if that takes more than ten years. */
export function dueIn(left: number, trend: Trend | null, fromMs: number): { dueMs?: number } {
  const ms = (1_000 * left) / (trend?.perSecond ?? 0);
  return ms > 0 && ms < 3_650 * DAY_MS ? { dueMs: Math.round(fromMs + ms) } : {};
}
