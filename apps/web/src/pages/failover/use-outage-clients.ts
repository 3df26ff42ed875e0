import { useQuery } from '@tanstack/react-query';
import type { OutageClients, OutageClientsQuery } from '@vivarium/contract';
import { outageClientsQuery } from '../../shared/api/activity.ts';
import type { IncidentTime } from './incident-time.ts';

/** Polling intervals while rows can still be added, and afterward, when a later poll can only correct them, ms. */
const FOLLOW_MS = 3_000;
const SETTLED_MS = 30_000;

function outageOf({ fromMs, toMs }: IncidentTime): OutageClientsQuery {
  const from = String(Math.floor(fromMs));
  return toMs === null ? { from } : { from, to: String(Math.ceil(toMs)) };
}

/** Reads what happened to the clients around an outage, and keeps it current. */
export function useOutageClients(time: IncidentTime): {
  readonly clients: OutageClients | undefined;
  readonly error: Error | null;
} {
  const { data, error } = useQuery({
    ...outageClientsQuery(time.id, outageOf(time)),
    refetchInterval: ({ state }) =>
      state.data?.isOver && state.data.sessions !== 'pending' ? SETTLED_MS : FOLLOW_MS,
  });
  return { clients: data, error };
}
