import { useQuery } from '@tanstack/react-query';
import { connectionQuery } from '../api/connection.ts';
import { useFollowedQuery } from '../stores/followed-query.ts';

/** Returns the ensemble's connection details and data sources, kept up to date over the WebSocket. */
export function useConnection() {
  useFollowedQuery(connectionQuery, {
    update: (change, previous) =>
      change.kind === 'dataSources'
        ? previous && { ...previous, dataSources: change.dataSources }
        : undefined,
  });
  // Other pages cache this query without following the data sources.
  return useQuery({ ...connectionQuery, refetchOnMount: 'always' });
}
