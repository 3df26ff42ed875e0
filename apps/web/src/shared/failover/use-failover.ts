import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { failoverQuery, invalidateFailover } from '../api/failover.ts';
import { changes } from '../stores/changes.ts';
import { useLive } from '../stores/live.ts';

/** Minimum time between two fetches of an election's record while new events keep arriving, ms. */
const REREAD_MS = 400;

/** Fetches the record of an election. Refetches it when new events are recorded, at most every 400 ms. */
export function useFailover(id: number | null) {
  const queries = useQueryClient();
  const summary = useLive((now) => now.ensemble?.failovers.find((each) => each.id === id));
  const query = useQuery(failoverQuery(id));
  useEffect(() => {
    let waiting: ReturnType<typeof setTimeout> | undefined;
    const stop = changes.on('failoverMarks', (added) => {
      if (added.id !== id || waiting !== undefined) return;
      waiting = setTimeout(() => {
        waiting = undefined;
        void invalidateFailover(queries, id);
      }, REREAD_MS);
    });
    return () => {
      stop();
      clearTimeout(waiting);
    };
  }, [queries, id]);
  // A member's lane can change without a new event.
  const states = useLive(({ ensemble }) =>
    summary?.state === 'running'
      ? ensemble?.members.map(({ condition, mode }) => `${condition.reason} ${mode}`).join()
      : '',
  );
  const stamp = JSON.stringify({ ...summary, marks: 0, states });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a changed summary means that the record has changed.
  useEffect(() => {
    if (id !== null) void invalidateFailover(queries, id);
  }, [queries, id, stamp]);
  return query;
}
