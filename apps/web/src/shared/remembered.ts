/** Names of sequential znodes never repeat, so without a limit the results would pile up. */
const KNOWN_MAX = 4_000;

/** Returns a function that calls `compute` only once for each recently used text. */
export function remembered<T extends string | number>(compute: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    let result = known.get(text);
    if (result === undefined) {
      if (known.size >= KNOWN_MAX) known.clear();
      result = compute(text);
      known.set(text, result);
    }
    return result;
  };
}
