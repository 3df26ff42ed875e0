import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { failoverQuery } from '../api/failover.ts';
import { rereadQuery } from '../api/query-client.ts';
import { useFollowedQuery } from '../stores/followed-query.ts';
import { useStream } from '../stores/stream-store.ts';

/** Fetches the record of an election. Refetches it when new events are recorded. */
export function useFailover(id: number | null) {
  const queries = useQueryClient();
  const summary = useStream((state) => state.ensemble?.failovers.find((each) => each.id === id));
  const query = useQuery(failoverQuery(id));
  useFollowedQuery(failoverQuery(id), {
    // The members' figures and client counts arrive after the end, and do not show in the summary.
    isOutdatedBy: (change) =>
      (change.kind === 'failoverMarks' && change.id === id) ||
      (change.kind === 'failover' && change.failover.id === id && change.failover.state === 'ended'),
  });
  // A member's lane can change without a new event.
  const states = useStream(({ ensemble }) =>
    summary?.state === 'running'
      ? ensemble?.members.map(({ condition, mode }) => `${condition.reason} ${mode}`).join()
      : '',
  );
  const stamp = JSON.stringify({ ...summary, marks: 0, states });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a changed summary means that the record has changed.
  useEffect(() => {
    if (id !== null) void rereadQuery(queries, failoverQuery(id));
  }, [queries, id, stamp]);
  return query;
}
