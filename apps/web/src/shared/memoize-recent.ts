/** Names of sequential znodes never repeat, so without a limit the results would pile up. */
const KNOWN_MAX = 4_000;

/** Returns a function that calls `compute` only once for each recently used text. */
export function memoizeRecent<T extends string | number>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    let result = cache.get(text);
    if (result === undefined) {
      if (cache.size >= KNOWN_MAX) cache.clear();
      result = compute(text);
      cache.set(text, result);
    }
    return result;
  };
}
