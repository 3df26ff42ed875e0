/** Time for which repeats of a line are only counted, ms. */
const FOLD_MS = 60_000;
const FLUSH_MS = 5_000;

interface Fold {
  readonly sinceMs: number;
  /** The most recent occurrence of the repeated log line. */
  last: string;
  count: number;
}

/**
 * Collapses similar log lines. Writes the first line at once, and a minute later the last repeat with a count of the
 * omitted lines. Lines are similar if they differ only in their time, in ports and in hexadecimal ids.
 */
export class FoldedLines {
  readonly #write: (line: string) => void;
  readonly #wallMs: () => number;
  readonly #folds = new Map<string, Fold>();
  readonly #timer: ReturnType<typeof setInterval>;

  constructor(write: (line: string) => void, wallMs: () => number) {
    this.#write = write;
    this.#wallMs = wallMs;
    this.#timer = setInterval(() => this.#finish(wallMs() - FOLD_MS), FLUSH_MS);
    this.#timer.unref();
  }

  /** Adds a line, which must end with a line feed. */
  add(line: string): void {
    const key = line.replace(/^\d{4}-\d\d-\S+ /, '').replace(/(?<=:)\d+|0x[\da-f]+/gi, '#');
    const fold = this.#folds.get(key);
    if (fold !== undefined && this.#wallMs() - fold.sinceMs < FOLD_MS) {
      fold.last = line;
      fold.count += 1;
      return;
    }
    if (fold !== undefined) this.#finish(fold.sinceMs);
    this.#folds.set(key, { sinceMs: this.#wallMs(), last: line, count: 0 });
    this.#write(line);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#finish(Number.POSITIVE_INFINITY);
  }

  /** Flushes the groups of repeated lines that began at or before `untilMs`. */
  #finish(untilMs: number): void {
    for (const [key, { sinceMs, last, count }] of this.#folds) {
      if (sinceMs > untilMs) return;
      this.#folds.delete(key);
      if (count === 1) this.#write(last);
      else if (count > 1)
        this.#write(`${last.trimEnd()} (and ${count - 1} similar lines in the previous minute)\n`);
    }
  }
}
