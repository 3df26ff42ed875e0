import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useRouter } from '@tanstack/react-router';
import { MANY_SESSIONS } from '@vivarium/contract';
import { useEffect } from 'react';
import { shownSeriesQuery } from '../pages/metrics/use-series.ts';
import { sessionsAheadQuery } from '../shared/api/sessions.ts';
import { type Live, useLive } from '../shared/stores/live.ts';
import { here } from '../shared/wire/address.ts';

/** Counts connections, because every status poll reports them. The number of sessions needs `mntr`. */
const hasManyClients = ({ ensemble }: Live): boolean =>
  (ensemble?.members ?? []).reduce((sum, { connections }) => sum + (connections ?? 0), 0) > MANY_SESSIONS;

/** Time that the first page has to itself once the stream is live, ms. */
const FIRST_PAGE_MS = 1_000;

/**
 * Loads the pages that take longest before they are opened; the others load when their link is hovered. If there are
 * many sessions, also keeps the server's reading of them ready.
 */
export function usePagesAhead(): void {
  const router = useRouter();
  const queries = useQueryClient();
  const isLive = useLive(({ link }) => link.state === 'live');
  const enabled = useLive(hasManyClients);
  useQuery({ ...sessionsAheadQuery, enabled, notifyOnChangeProps: [] });
  useEffect(() => {
    if (enabled) void router.preloadRoute({ to: '/c/$conn/sessions', params: { conn: here } });
  }, [enabled, router]);
  useEffect(() => {
    if (!isLive) return;
    const load = async (): Promise<void> => {
      for (const to of ['/c/$conn/tree', '/c/$conn/sessions', '/c/$conn/metrics'] as const)
        await router.preloadRoute({ to, params: { conn: here } });
      await queries.prefetchQuery(shownSeriesQuery({}));
    };
    const timer = setTimeout(() => void load(), FIRST_PAGE_MS);
    return () => clearTimeout(timer);
  }, [isLive, router, queries]);
}
