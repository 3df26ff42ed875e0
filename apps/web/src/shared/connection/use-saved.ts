import { useQuery } from '@tanstack/react-query';
import type { SavedConnection } from '@vivarium/contract';
import { ensemblesQuery, savedConnectionsQuery } from '../api/ensembles.ts';
import { currentEnsemble } from '../http/address.ts';

interface SavedConnections {
  /** Undefined until they are read. */
  readonly connections: readonly SavedConnection[] | undefined;
  readonly error: Error | null;
}

/** Polls the connections that this user may change. */
export function useSavedConnections(): SavedConnections {
  const list = useQuery(ensemblesQuery);
  const canAdd = list.data?.canAdd;
  const { data, error } = useQuery({ ...savedConnectionsQuery, enabled: canAdd === true });
  return { connections: canAdd === false ? [] : data?.connections, error: error ?? list.error };
}

/** Returns the connection of this page; null if this user cannot change it, and undefined until that is known. */
export function useCurrentSavedConnection(): SavedConnection | null | undefined {
  const { connections } = useSavedConnections();
  return (
    connections &&
    (connections.find(({ name, status }) => name === currentEnsemble && status.kind !== 'replaced') ?? null)
  );
}
