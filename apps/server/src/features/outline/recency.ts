/** Number of remembered paths. The least recently changed path is evicted first. */
const PATHS_MAX = 2_000;
/** Paths are evicted in groups, because finding a map's first key passes all the deleted ones. */
const EVICTED_AT_ONCE = 500;

/** Remembers when each znode last changed, and in which order. */
export class RecencyTracker {
  readonly #changedAtMs = new Map<string, number>();

  touch(path: string, atMs: number): void {
    this.#changedAtMs.delete(path);
    this.#changedAtMs.set(path, atMs);
    if (this.#changedAtMs.size <= PATHS_MAX + EVICTED_AT_ONCE) return;
    for (const oldest of [...this.#changedAtMs.keys()].slice(0, -PATHS_MAX)) this.#changedAtMs.delete(oldest);
  }

  forget(path: string): void {
    this.#changedAtMs.delete(path);
  }

  at(path: string): number | null {
    return this.#changedAtMs.get(path) ?? null;
  }
}
