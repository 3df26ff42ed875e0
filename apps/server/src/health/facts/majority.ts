/** Returns the items whose value is not the most frequent one. In a tie, the value that comes first counts as usual. */
export function outliers<T, V>(
  items: readonly T[],
  value: (item: T) => V,
): { readonly odd: readonly T[]; readonly usual: V | undefined; readonly isTie: boolean } {
  const counts = new Map<V, number>();
  for (const item of items) counts.set(value(item), (counts.get(value(item)) ?? 0) + 1);
  const [first, second] = [...counts].sort((a, b) => b[1] - a[1]);
  const odd = items.filter((item) => value(item) !== first?.[0]);
  return { odd, usual: first?.[0], isTie: second !== undefined && second[1] === first?.[1] };
}
