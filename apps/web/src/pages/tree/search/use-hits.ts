import { isReadOnlyJob, type JobView, type SearchBody } from '@vivarium/contract';
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useJobItems } from '../../../shared/jobs/use-job.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useStore } from '../../../shared/store.ts';
import { changeEmitter } from '../../../shared/stores/changes.ts';
import { editedPaths } from '../../../shared/stores/drafts.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import type { Hit } from './hit.ts';
import { EVERY_NAME, searchBodyOf } from './search-body.ts';
import { useMatches } from './use-matches.ts';

export interface Hits {
  /** One for each znode. */
  readonly hits: readonly Hit[];
  /** The hits, and the former hits that the user has edited. Those stay listed until the next search. */
  readonly rows: readonly Hit[];
  /** Changes with each search that the user starts. */
  readonly searchKey: string;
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
  const loadedHits = useMemo(() => {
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
    job: job && { id: job.id, has: (path) => loadedHits.has(path), isWhole: isLoaded },
  });
  const { matches, error } = checks;
  const hits = useMemo(
    () =>
      [...new Map<string, Hit | null>([...loadedHits, ...matches]).values()].filter((hit) => hit !== null),
    [loadedHits, matches],
  );
  const isUnannounced = useStream(
    ({ ensemble }) => ensemble !== null && ensemble.watchKind !== 'recursive watch',
  );
  // `checks` is current between renders too, and one message may bring both the gap and the end of a job.
  const hasGap = (): boolean =>
    job?.state === 'done' &&
    sourceHas('changes') &&
    search !== null &&
    search.at === undefined &&
    (checks.hasGap || isUnannounced);
  const [run, setRun] = useState({ jobId: job?.id, searchKey: job?.id ?? '', isRefreshing: false });
  if (job !== undefined && job.id !== run.jobId)
    setRun({ jobId: job.id, searchKey: run.isRefreshing ? run.searchKey : job.id, isRefreshing: false });
  const { searchKey } = run;
  const listed = useEditedHits(hits, inView, searchKey);
  // A large job makes more changes than the stream names.
  const onJob = useEffectEvent(({ kind, endedAtMs }: JobView) => {
    if (!hasGap() || endedAtMs === null || isReadOnlyJob(kind)) return;
    setRun({ ...run, isRefreshing: true });
    onAgain();
  });
  useEffect(() => changeEmitter.on('job', (change) => onJob(change.job)), []);
  const hasNewValues = hits.some(
    ({ what, path }) => what === 'data' && loadedHits.get(path)?.what !== 'data',
  );
  return {
    hits,
    rows: listed.rows,
    searchKey,
    isLoaded,
    hasNewValues,
    hasGap: hasGap(),
    error: error ?? listed.error,
  };
}

/** Adds the edited znodes that no longer match to `hits`, and keeps their values current. */
function useEditedHits(
  hits: readonly Hit[],
  inView: readonly string[],
  searchKey: string,
): Pick<Hits, 'rows' | 'error'> {
  const unsaved = useStore(editedPaths, (state) => state);
  const [retained, setKept] = useState({ searchKey, paths: new Set<string>() });
  const matching = useMemo(() => new Set(hits.map(({ path }) => path)), [hits]);
  const added = [...unsaved].filter((path) => matching.has(path) && !retained.paths.has(path));
  if (retained.searchKey !== searchKey) setKept({ searchKey, paths: new Set() });
  else if (added.length > 0) setKept({ searchKey, paths: new Set([...retained.paths, ...added]) });
  const { matches, error } = useMatches({
    search: retained.paths.size === 0 ? null : searchBodyOf(EVERY_NAME),
    inView: inView.filter((path) => retained.paths.has(path)),
  });
  const rows = useMemo(() => {
    const former = [...retained.paths].filter((path) => !matching.has(path) && matches.get(path) !== null);
    return hits.concat(former.map((path) => matches.get(path) ?? { path, what: 'name', detail: null }));
  }, [hits, retained, matching, matches]);
  return { rows, error };
}
