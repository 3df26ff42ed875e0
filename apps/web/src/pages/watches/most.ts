import type { WatchList } from '@vivarium/contract';
import { type NamedCount, topByCount } from '../../shared/top-by-count.ts';

/** Returns the sessions with the most watches. Accepts a list grouped either by session or by path. */
export function mostWatching({ byPath, bySession }: WatchList): readonly NamedCount[] {
  const counts = new Map(bySession.map(({ session, paths }) => [session, paths.length]));
  for (const { sessions } of byPath)
    for (const session of sessions) counts.set(session, (counts.get(session) ?? 0) + 1);
  return topByCount(counts);
}

/** Returns the paths with the most watchers. Accepts a list grouped either by session or by path. */
export function mostWatched({ byPath, bySession }: WatchList): readonly NamedCount[] {
  const counts = new Map(byPath.map(({ path, sessions }) => [path, sessions.length]));
  for (const { paths } of bySession) for (const path of paths) counts.set(path, (counts.get(path) ?? 0) + 1);
  return topByCount(counts);
}
