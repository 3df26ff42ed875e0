/** The rate is measured over the last `SPAN_MS`. The remaining time is estimated only after `SETTLED_MS` of work. */
const SPAN_MS = 5_000;
const SETTLED_MS = 2_000;
/** Work within this time shares a mark, so that a fast job needs few. */
const MARK_MS = 20;

/** Measures the speed of work over the last seconds. */
export class WriteRate {
  readonly #startMs: number;
  #marks: { readonly atMs: number; by: number }[] = [];

  constructor(nowMs: number) {
    this.#startMs = nowMs;
  }

  add(by: number, nowMs: number): void {
    const last = this.#marks.at(-1);
    if (last !== undefined && nowMs - last.atMs < MARK_MS) last.by += by;
    else this.#marks.push({ atMs: nowMs, by });
    if (this.#marks.length > 1_000) this.#forget(nowMs);
  }

  perSecond(nowMs: number): number {
    this.#forget(nowMs);
    const sum = this.#marks.reduce((total, { by }) => total + by, 0);
    const spanMs = Math.max(1, Math.min(SPAN_MS, nowMs - this.#startMs));
    return Math.round((sum * 10_000) / spanMs) / 10;
  }

  /** Estimates the remaining time, ms; null if the work has only just begun or makes no progress. */
  leftMs(left: number, perSecond: number): number | null {
    const last = this.#marks.at(-1)?.atMs ?? this.#startMs;
    return last - this.#startMs < SETTLED_MS || perSecond <= 0
      ? null
      : Math.round((left * 1_000) / perSecond);
  }

  #forget(nowMs: number): void {
    const from = this.#marks.findIndex(({ atMs }) => atMs > nowMs - SPAN_MS);
    this.#marks = from < 0 ? [] : this.#marks.slice(from);
  }
}
