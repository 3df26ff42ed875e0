/** Tracks since when each key has been reported without interruption. */
export class Lasting {
  readonly #sinceMs = new Map<string, number>();

  /** Returns when each of these keys was first reported; forgets all others. */
  note(keys: Iterable<string>, nowMs: number): ReadonlyMap<string, number> {
    const current = new Set(keys);
    for (const key of this.#sinceMs.keys()) if (!current.has(key)) this.#sinceMs.delete(key);
    for (const key of current) if (!this.#sinceMs.has(key)) this.#sinceMs.set(key, nowMs);
    return this.#sinceMs;
  }
}
