/** Tracks how long each key has been present without interruption, across the calls to `note`. */
export class Lasting {
  readonly #sinceMs = new Map<string, number>();

  /**
   * Records that `keys` are present now, and forgets all other keys. Returns the time since which each key has been
   * present.
   */
  note(keys: Iterable<string>, nowMs: number): ReadonlyMap<string, number> {
    const current = new Set(keys);
    for (const key of this.#sinceMs.keys()) if (!current.has(key)) this.#sinceMs.delete(key);
    for (const key of current) if (!this.#sinceMs.has(key)) this.#sinceMs.set(key, nowMs);
    return this.#sinceMs;
  }
}
