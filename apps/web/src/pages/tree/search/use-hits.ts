import { isReadOnlyJob, type JobView, type Match, type SearchBody } from '@vivarium/contract';
import { useEffect, useEffectEvent, useMemo } from 'react';
import { useJobItems } from '../../../shared/jobs/use-job.ts';
import { sourceHas } from '../../../shared/source.ts';
import { changes } from '../../../shared/stores/changes.ts';
import { useLive } from '../../../shared/stores/live.ts';
import { useMatches } from './use-matches.ts';

/** A znode that a search has found. It has no `stat` until it has been in view. */
export interface Hit extends Omit<Match, 'stat'> {
  readonly stat?: Match['stat'];
  readonly bytes?: number | null;
}

export interface Hits {
  /** One for each znode. */
  readonly hits: readonly Hit[];
  /** Whether the job has ended, and the page has all that it lists. */
  readonly isLoaded: boolean;
  /** Whether a value matches that the job has not found. */
  readonly hasNewValues: boolean;
  /** Whether a znode out of view may have begun or ceased to match without notice. */
  readonly hasGap: boolean;
  readonly error: Error | null;
}

export interface HitsOptions {
  readonly job: JobView | undefined;
  /** Null if the job's options are unknown. Its results are not followed then. */
  readonly search: SearchBody | null;
  readonly inView: readonly string[];
  readonly onAgain: () => void;
}

/** Returns the results of a search job, with the changes since. */
export function useHits({ job, search, inView, onAgain }: HitsOptions): Hits {
  const items = useJobItems(job);
  const found = useMemo(() => {
    const byPath = new Map<string, Hit>();
    for (const { what, path, detail, bytes } of items)
      if (what === 'data' || (what === 'name' && !byPath.has(path)))
        byPath.set(path, { what, path, detail, bytes });
    return byPath;
  }, [items]);
  const isLoaded = job !== undefined && job.endedAtMs !== null && items.length >= job.items;
  const checks = useMatches({
    search: job === undefined ? null : search,
    inView,
    job: job && { id: job.id, has: (path) => found.has(path), isWhole: isLoaded },
  });
  const { matches, error } = checks;
  const hits = useMemo(
    () => [...new Map<string, Hit | null>([...found, ...matches]).values()].filter((hit) => hit !== null),
    [found, matches],
  );
  const isUnannounced = useLive(
    ({ ensemble }) => ensemble !== null && ensemble.treeMeans !== 'recursive watch',
  );
  // `checks` is current between renders too, and one message may bring both the gap and the end of a job.
  const hasGap = (): boolean =>
    job?.state === 'done' &&
    sourceHas('changes') &&
    search !== null &&
    search.at === undefined &&
    (checks.hasGap || isUnannounced);
  // A large job makes more changes than the stream names.
  const onJob = useEffectEvent(({ kind, endedAtMs }: JobView) => {
    if (hasGap() && endedAtMs !== null && !isReadOnlyJob(kind)) onAgain();
  });
  useEffect(() => changes.on('job', (change) => onJob(change.job)), []);
  const hasNewValues = hits.some(({ what, path }) => what === 'data' && found.get(path)?.what !== 'data');
  return { hits, isLoaded, hasNewValues, hasGap: hasGap(), error };
}
