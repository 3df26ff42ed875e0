import type { ActivityPage } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import type { ActivitySources } from '../events/activity-sources.ts';
import { mayInclude } from '../events/count-changes.ts';
import type { FeedRequest } from './feed-changes.ts';
import { type FeedContent, kindOf } from './feed-content.ts';
import { searchableOf } from './feed-search.ts';

/** Counts the content of the feed before it is grouped or truncated, and says how exact the counts are. */
export function feedTotals(
  sources: ActivitySources,
  request: FeedRequest,
  { timed, ends, watched, tapped, estimates, untappedMs, isWatched, isCounted }: FeedContent,
): Pick<ActivityPage, 'counts' | 'accuracy' | 'unnamed'> {
  const counts = { writes: 0, sessions: 0, members: 0, elections: 0, alerts: 0, applications: 0 };
  for (const each of new Set([...timed, ...ends.effects])) {
    const kind = kindOf(each);
    if (kind !== null && kind !== 'writes' && !ends.replaces(each.told))
      counts[kind] += each.told.kind === 'application' ? 1 + each.told.more : 1;
  }
  const watchedEnds = ends.matching.filter(({ end }) => end !== undefined);
  counts.sessions += (tapped?.sessions ?? 0) + watchedEnds.length;
  const own = ownWrites(sources, { ...request, toMs: untappedMs });
  const estimated = estimates.reduce((sum, item) => sum + (item.kind === 'fold' ? item.writes : 0), 0);
  counts.writes = Math.max(estimated, watched.count + own.count + (tapped?.count ?? 0));
  const isPartial = own.isPartial || (tapped === null ? !isWatched : tapped.accuracy === 'atLeast');
  const { path } = request.filters;
  const unnamed =
    path === undefined
      ? [...watched.folded, ...(tapped?.folded ?? [])].filter(
          (line) => !request.search.hasText(searchableOf(line)),
        )
      : watched.folded.filter((line) => mayInclude(line, path));
  return {
    counts,
    accuracy: {
      writes: isCounted ? 'about' : isPartial ? 'atLeast' : watched.accuracy,
      // Polling misses short sessions.
      sessions: tapped?.accuracy ?? 'atLeast',
    },
    unnamed: unnamed.reduce((sum, { count }) => sum + count, 0),
  };
}

/** Counts the writes that were made through Vivarium, which the lines of the watch leave out. */
function ownWrites({ actions: record }: ActivitySources, { actions, fromMs, toMs, filters }: FeedRequest) {
  const { path = '/', session, client, who } = filters;
  if (toMs < fromMs || (session ?? client) !== undefined) return { count: 0, isPartial: false };
  const writes = actions.filter(
    (action) =>
      action.kind === 'write' &&
      action.atMs >= fromMs &&
      action.atMs <= toMs &&
      isWithin(action.path ?? '/', path) &&
      (who === undefined || who === action.who),
  );
  return { count: writes.length, isPartial: record.isCutSince(fromMs) };
}
