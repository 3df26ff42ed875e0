/** Most values that one comparison visits. Larger data count as different, which only costs an evaluation. */
const VALUES_MAX = 500;

/** Compares plain objects, arrays and maps by content, and anything else by identity. */
export function isSameData(first: unknown, second: unknown): boolean {
  let budget = VALUES_MAX;
  const isSame = (a: unknown, b: unknown): boolean => {
    if (Object.is(a, b)) return true;
    budget -= 1;
    if (budget < 0) return false;
    if (Array.isArray(a) && Array.isArray(b))
      return a.length === b.length && a.every((each, index) => isSame(each, b[index]));
    if (a instanceof Map && b instanceof Map) return a.size === b.size && isSame([...a], [...b]);
    if (!isPlain(a) || !isPlain(b)) return false;
    const keys = Object.keys(a);
    return keys.length === Object.keys(b).length && keys.every((key) => key in b && isSame(a[key], b[key]));
  };
  return isSame(first, second);
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
