import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { ConnectionView } from '@vivarium/contract';
import { useEffect } from 'react';
import { changes } from '../stores/changes.ts';
import { connectionsApi } from './connections-api.ts';

const KEY = ['connection'];

/** Returns the ensemble's connection details and data sources, kept up to date over the WebSocket. */
export function useConnection() {
  const queries = useQueryClient();
  useEffect(() => {
    const stops = [
      changes.on('means', ({ means }) =>
        queries.setQueryData<ConnectionView>(KEY, (known) => known && { ...known, means }),
      ),
      changes.onMissed(() => void queries.invalidateQueries({ queryKey: KEY })),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [queries]);
  return useQuery({ queryKey: KEY, queryFn: ({ signal }) => connectionsApi.read(signal) });
}
