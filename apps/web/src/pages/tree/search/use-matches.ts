import type { EventView, Match, SearchBody, StatView } from '@vivarium/contract';
import { useEffect, useEffectEvent, useReducer, useState } from 'react';
import { fetchMatches } from '../../../shared/api/tree.ts';
import { isWithin } from '../../../shared/path.ts';
import { changes } from '../../../shared/stores/changes.ts';
import { live } from '../../../shared/stores/live.ts';
import { useZnodeView } from '../../../shared/stores/znode-view.ts';
import { znodes } from '../../../shared/stores/znodes.ts';

const PAUSE_MS = 250;
export const PATHS_PER_READ = 200;

/** The checks of one search since its first results. */
interface Checks {
  readonly key: string;
  /** Null for a znode that is gone or does not match. */
  matches: ReadonlyMap<string, Match | null>;
  /** The znodes to read again, always or only if the store has another stat than their match. */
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
  matches: new Map(),
  due: new Map(),
  hasGap: false,
  error: null,
});

function isSame(a: StatView | null | undefined, b: StatView | null): boolean {
  return b !== null && a?.mzxid === b.mzxid && a.pzxid === b.pzxid && a.numChildren === b.numChildren;
}

/** Keeps the results of a search current. The server tests a znode when it comes into view, and after each change. */
export function useMatches({ search, inView, job }: MatchesOptions): Readonly<Omit<Checks, 'key' | 'due'>> {
  const key = JSON.stringify([search, job?.id]);
  const [checks, setChecks] = useState(() => checksOf(key));
  if (checks.key !== key) setChecks(checksOf(key));
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const isLive = search !== null && search.at === undefined;
  const read = async (signal: AbortSignal): Promise<void> => {
    const { due } = checks;
    for (const [path, when] of due)
      if (when === 'ifChanged' && isSame(checks.matches.get(path)?.stat, znodes.get(path)?.stat ?? null))
        due.delete(path);
    const unread = inView.filter((path) => !checks.matches.has(path));
    const paths = [...new Set([...unread, ...due.keys()])].slice(0, PATHS_PER_READ);
    if (search === null || paths.length === 0) return;
    for (const path of paths) due.delete(path);
    try {
      const { matches } = await fetchMatches({ ...search, paths }, signal);
      signal.throwIfAborted();
      const next = new Map(checks.matches);
      // Names of sequential znodes never repeat, so keep only what overrules a result.
      for (const path of paths) {
        if (job?.isWhole && !job.has(path) && !inView.includes(path)) next.delete(path);
        else next.set(path, null);
      }
      for (const match of matches) next.set(match.path, match);
      checks.matches = next;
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
    { stats: isLive ? inView : [] },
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
    for (const event of live.get().events) if (event.path !== null) onEvent(event);
    return changes.on('event', ({ event }) => onEvent(event));
  }, [key]);
  const unread = search === null ? '' : inView.filter((path) => !checks.matches.has(path)).join('\n');
  // biome-ignore lint/correctness/useExhaustiveDependencies: another search may have the same rows.
  useEffect(() => {
    if (unread !== '') void view.reload();
  }, [view, unread, key]);
  return checks;
}
