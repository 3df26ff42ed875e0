import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { HealthView } from '@vivarium/contract';
import { useEffect } from 'react';
import { healthQuery } from '../api/health.ts';
import { useStream } from '../stores/stream-store.ts';

/** Polls the checks that passed or could not run, and fetches them at once when the stream's verdict changes. */
export function useChecks(): UseQueryResult<HealthView> {
  const query = useQuery(healthQuery);
  const { refetch } = query;
  const verdict = useStream(({ health }) => (health === null ? null : JSON.stringify(health.verdict)));
  useEffect(() => {
    if (verdict !== null) void refetch({ cancelRefetch: false });
  }, [verdict, refetch]);
  return query;
}
