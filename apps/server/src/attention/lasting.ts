/** Records the time since which each key has been present in every call to `note`. */
export class Lasting {
  readonly #sinceMs = new Map<string, number>();

  /** Returns the time at which each of these keys was first reported. Forgets keys that are not in `keys`. */
  note(keys: Iterable<string>, nowMs: number): ReadonlyMap<string, number> {
    const current = new Set(keys);
    for (const key of this.#sinceMs.keys()) if (!current.has(key)) this.#sinceMs.delete(key);
    for (const key of current) if (!this.#sinceMs.has(key)) this.#sinceMs.set(key, nowMs);
    return this.#sinceMs;
  }
}
