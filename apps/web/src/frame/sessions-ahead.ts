import { useQuery } from '@tanstack/react-query';
import { useRouter } from '@tanstack/react-router';
import { MANY_SESSIONS } from '@vivarium/contract';
import { useEffect } from 'react';
import { sessionsAheadQuery } from '../shared/api/sessions.ts';
import { type Live, useLive } from '../shared/stores/live.ts';
import { here } from '../shared/wire/address.ts';

/** Counts connections, because every status poll reports them. The number of sessions needs `mntr`. */
const hasManyClients = ({ ensemble }: Live): boolean =>
  (ensemble?.members ?? []).reduce((sum, { connections }) => sum + (connections ?? 0), 0) > MANY_SESSIONS;

/** Keeps the code and the data of the Sessions page ready if there are many sessions. */
export function useSessionsAhead(): void {
  const router = useRouter();
  const enabled = useLive(hasManyClients);
  useQuery({ ...sessionsAheadQuery, enabled, notifyOnChangeProps: [] });
  useEffect(() => {
    if (enabled) void router.preloadRoute({ to: '/c/$conn/sessions', params: { conn: here } });
  }, [enabled, router]);
}
