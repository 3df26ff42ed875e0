import type { EventView, SearchBody } from '@vivarium/contract';
import { useEffect, useEffectEvent, useReducer, useState } from 'react';
import { fetchMatches } from '../../../shared/api/tree.ts';
import { isWithin } from '../../../shared/path.ts';
import { changeEmitter } from '../../../shared/stores/changes.ts';
import { streamStore } from '../../../shared/stores/stream-store.ts';
import { useZnodeView } from '../../../shared/stores/znode-view.ts';
import { ZnodeStore, znodes } from '../../../shared/stores/znodes.ts';
import { type Hit, hitOf, isTested, type MatchResult, recordMatches } from './hit.ts';

const PAUSE_MS = 250;
export const PATHS_PER_READ = 200;

/** The checks of one search since its first results. */
interface Checks {
  readonly key: string;
  /** Null for a znode that is gone or does not match. */
  readonly results: Map<string, MatchResult | null>;
  /** Derived from `results` and the store whenever either changes. */
  matches: ReadonlyMap<string, Hit | null>;
  /** The znodes to read again, always or only if the store has another value than was tested. */
  readonly due: Map<string, 'always' | 'ifChanged'>;
  /** Whether changes out of view may have been missed. */
  hasGap: boolean;
  error: Error | null;
}

export interface MatchesOptions {
  /** Null while there is nothing to follow. */
  readonly search: SearchBody | null;
  /** The results that are in view. */
  readonly inView: readonly string[];
  /** The job with the first results. With it, every znode that the stream names is tested, which finds new matches. */
  readonly job?:
    | { readonly id: string; readonly has: (path: string) => boolean; readonly isWhole: boolean }
    | undefined;
}

const checksOf = (key: string): Checks => ({
  key,
  results: new Map(),
  matches: new Map(),
  due: new Map(),
  hasGap: false,
  error: null,
});

function deriveMatches(checks: Checks): void {
  checks.matches = new Map([...checks.results].map(([path, result]) => [path, result && hitOf(result)]));
}

/** Renders again when the store changes a matching znode, and when the returned function is called. */
function useRedraw(checks: Checks, isLive: boolean): () => void {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (!isLive) return;
    let isScheduled = false;
    return znodes.subscribe((paths) => {
      if (isScheduled || !paths.some((path) => checks.results.get(path))) return;
      isScheduled = true;
      queueMicrotask(() => {
        isScheduled = false;
        deriveMatches(checks);
        redraw();
      });
    });
  }, [checks, isLive]);
  return redraw;
}

/** Keeps the results of a search current. The server tests a znode when it comes into view, and after each change. */
export function useMatches({
  search,
  inView,
  job,
}: MatchesOptions): Readonly<Omit<Checks, 'key' | 'due' | 'results'>> {
  const key = JSON.stringify([search, job?.id]);
  const [checks, setChecks] = useState(() => checksOf(key));
  if (checks.key !== key) setChecks(checksOf(key));
  const isLive = search !== null && search.at === undefined;
  const isUnread = (path: string): boolean => {
    const hit = checks.matches.get(path);
    return hit !== null && hit?.stat === undefined;
  };
  const redraw = useRedraw(checks, isLive);
  const read = async (signal: AbortSignal): Promise<void> => {
    const { due, results } = checks;
    for (const [path, when] of due) if (when === 'ifChanged' && isTested(results.get(path))) due.delete(path);
    const unloadedPaths = inView.filter(isUnread);
    const paths = [...new Set([...unloadedPaths, ...due.keys()])].slice(0, PATHS_PER_READ);
    if (search === null || paths.length === 0) return;
    for (const path of paths) due.delete(path);
    const store = isLive ? znodes : new ZnodeStore();
    const requestedAt = store.clock;
    try {
      const { matches } = await fetchMatches({ ...search, paths }, signal);
      signal.throwIfAborted();
      // Names of sequential znodes never repeat, so keep only what overrules a result.
      for (const path of paths) {
        if (job?.isWhole && !job.has(path) && !inView.includes(path)) results.delete(path);
        else results.set(path, null);
      }
      for (const result of recordMatches(store, matches, requestedAt))
        results.set(result.location.path, result);
      deriveMatches(checks);
      checks.error = null;
      if (due.size > 0) void view.reload();
    } catch (error) {
      for (const path of paths) due.set(path, 'always');
      if (!signal.aborted) checks.error = error as Error;
      throw error;
    } finally {
      redraw();
    }
  };
  const check = (path: string, when: 'always' | 'ifChanged' = 'always'): void => {
    checks.due.set(path, when);
    // The changes of one message share a read.
    queueMicrotask(() => void view.reload());
  };
  const noteGap = (): void => {
    checks.hasGap = true;
    redraw();
  };
  const view = useZnodeView(
    { values: isLive ? inView : [] },
    {
      pauseMs: PAUSE_MS,
      read: (_, signal) => read(signal),
      onChange: ({ change, path }) =>
        isLive &&
        change === 'stat' &&
        (inView.includes(path) || checks.matches.has(path)) &&
        check(path, 'ifChanged'),
      onMissed() {
        noteGap();
        for (const path of inView) check(path);
      },
    },
  );
  const onEvent = useEffectEvent(({ what, path }: EventView): void => {
    // A znode that was gone at its last check may be back.
    if (!isLive || (job === undefined && !checks.matches.has(path ?? ''))) return;
    if (what === 'eventsThinned') noteGap();
    else if (path !== null && isWithin(path, search.under)) check(path);
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each search.
  useEffect(() => {
    // The job began before the page followed it.
    for (const event of streamStore.get().events) if (event.path !== null) onEvent(event);
    return changeEmitter.on('event', ({ event }) => onEvent(event));
  }, [key]);
  const unloadedPaths = search === null ? '' : inView.filter(isUnread).join('\n');
  // biome-ignore lint/correctness/useExhaustiveDependencies: another search may have the same rows.
  useEffect(() => {
    if (unloadedPaths !== '') void view.reload();
  }, [view, unloadedPaths, key]);
  return checks;
}
