/** Warn about a thundering herd when at least this many sessions watch one path. */
export const HERD_SESSIONS = 10;

export interface WatchedPath {
  readonly path: string;
  readonly sessions: readonly string[];
}

/** Sorts paths by their number of sessions, then by name. */
export function byCrowd(rows: readonly WatchedPath[]): WatchedPath[] {
  return rows.toSorted((a, b) => b.sessions.length - a.sessions.length || (a.path < b.path ? -1 : 1));
}

/**
 * Returns the paths whose change would cause a thundering herd. A path is skipped if `isExpected` is true for all its
 * sessions, meaning that they watch it by design, as Kafka's brokers watch the controller.
 */
export function herdsOf(
  rows: readonly WatchedPath[],
  isExpected: (session: string) => boolean,
): WatchedPath[] {
  return byCrowd(
    rows.filter(({ sessions }) => sessions.length >= HERD_SESSIONS && !sessions.every(isExpected)),
  );
}
