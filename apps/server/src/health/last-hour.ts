import { MINUTE_MS } from '@vivarium/timeline';
import type { Series } from '../history/series/open-series.ts';

const MINUTES = 60;

type Minute = { readonly at: number; readonly writes: number };

/**
 * Tracks the writes per second for each minute of the last hour. Earlier minutes are read from disk once, and new
 * samples are added in memory. Listing many ensembles therefore reads no further files.
 */
export class LastHour {
  readonly #series: Pick<Series, 'read' | 'onSample'>;
  readonly #wallMs: () => number;
  /** Highest write rate that any member reported, keyed by minutes since 1970. */
  readonly #minutes = new Map<number, number>();
  readonly #stop: () => void;
  #earlier: Promise<void> | null = null;

  constructor(series: Pick<Series, 'read' | 'onSample'>, wallMs: () => number) {
    this.#series = series;
    this.#wallMs = wallMs;
    this.#stop = series.onSample(({ atMs, values }) => {
      if (values.writesPerSecond !== undefined)
        this.#note({ at: Math.floor(atMs / MINUTE_MS), writes: values.writesPerSecond });
    });
  }

  /** Returns the write rate of each complete minute, oldest first; null for a minute in which no rate was reported. */
  async read(): Promise<(number | null)[]> {
    this.#earlier ??= this.#readEarlier();
    await this.#earlier;
    const now = Math.floor(this.#wallMs() / MINUTE_MS);
    for (const at of this.#minutes.keys()) if (at < now - MINUTES) this.#minutes.delete(at);
    return Array.from({ length: MINUTES }, (_, index) => {
      const writes = this.#minutes.get(now - MINUTES + index);
      return writes === undefined ? null : Math.round(writes * 10) / 10;
    });
  }

  close(): void {
    this.#stop();
  }

  async #readEarlier(): Promise<void> {
    const to = this.#wallMs();
    const page = await this.#series.read({ from: to - MINUTES * MINUTE_MS, to, points: MINUTES + 1 });
    if (page.stepMs !== MINUTE_MS) return;
    for (const { averages } of page.members)
      for (const [index, writes] of (averages.writesPerSecond ?? []).entries())
        if (writes !== null) this.#note({ at: Math.floor(page.fromMs / MINUTE_MS) + index, writes });
  }

  /**
   * Keeps the highest rate that any member reported for a minute. All members apply the same writes, so a lower rate
   * only means that some writes were not counted.
   */
  #note({ at, writes }: Minute): void {
    this.#minutes.set(at, Math.max(writes, this.#minutes.get(at) ?? 0));
  }
}
