/** Returns a name with a number at its end, as ZooKeeper makes it: `log-0000000012`. */
export function numbered(prefix: string, n: number): string {
  return `${prefix}${String(n).padStart(10, '0')}`;
}

/** Returns `count` consecutive numbers, starting at `first`. */
export function numbers(count: number, first = 0): readonly number[] {
  return Array.from({ length: count }, (_, at) => first + at);
}
