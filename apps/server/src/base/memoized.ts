/**
 * Returns a function that computes its result once for each object. The objects must not change, and further
 * arguments count only in the first call.
 */
export function memoized<Key extends object, Rest extends unknown[], T>(
  compute: (key: Key, ...rest: Rest) => T,
): (key: Key, ...rest: Rest) => T {
  const results = new WeakMap<Key, T>();
  return (key, ...rest) => {
    if (!results.has(key)) results.set(key, compute(key, ...rest));
    return results.get(key) as T;
  };
}
