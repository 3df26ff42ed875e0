/** Maximum number of names that `topByCount` returns. */
const ROWS = 6;

export interface NamedCount {
  readonly name: string;
  readonly count: number;
}

/** Returns the names with the highest counts, the highest first. */
export function topByCount(counts: ReadonlyMap<string, number>): readonly NamedCount[] {
  return [...counts]
    .map(([name, count]) => ({ name, count }))
    .sort((a, b) => b.count - a.count || (a.name < b.name ? -1 : 1))
    .slice(0, ROWS);
}
