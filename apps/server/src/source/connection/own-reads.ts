/** Longer than the time between two answers to `mntr` that are still compared, s. */
const RETENTION_S = 240;
/** In one second, reads below further top-level znodes are not counted. */
const PATHS_MAX = 1_000;

/** Counts the reads that this process sends, by top-level path, as members count those of all clients in `mntr`. */
export class OwnReads {
  /** By the second since 1970, oldest first. */
  readonly #seconds = new Map<number, Map<string, number>>();

  /** @param path as the server sees it, with the chroot */
  count(path: string, nowMs = Date.now()): void {
    const end = path.indexOf('/', 1);
    const top = end < 0 ? path : path.slice(0, end);
    const second = Math.floor(nowMs / 1_000);
    let counts = this.#seconds.get(second);
    if (counts === undefined) {
      for (const old of this.#seconds.keys())
        if (Math.abs(second - old) > RETENTION_S) this.#seconds.delete(old);
      counts = new Map();
      this.#seconds.set(second, counts);
    }
    if (top !== '/' && (counts.size < PATHS_MAX || counts.has(top)))
      counts.set(top, (counts.get(top) ?? 0) + 1);
  }

  /** Returns the reads by top-level path in all seconds that the period touches. */
  between(fromMs: number, toMs: number): Map<string, number> {
    const sums = new Map<string, number>();
    for (const [second, counts] of this.#seconds)
      if (second >= Math.floor(fromMs / 1_000) && second * 1_000 <= toMs)
        for (const [path, count] of counts) sums.set(path, (sums.get(path) ?? 0) + count);
    return sums;
  }
}
