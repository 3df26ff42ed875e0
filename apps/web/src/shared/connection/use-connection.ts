import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { connectionQuery, invalidateConnection, updateConnection } from '../api/connection.ts';
import { changes } from '../stores/changes.ts';

/** Returns the ensemble's connection details and data sources, kept up to date over the WebSocket. */
export function useConnection() {
  const queries = useQueryClient();
  useEffect(() => {
    const stops = [
      changes.on('means', ({ means }) => updateConnection(queries, { means })),
      changes.onMissed(() => void invalidateConnection(queries)),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [queries]);
  return useQuery(connectionQuery);
}
