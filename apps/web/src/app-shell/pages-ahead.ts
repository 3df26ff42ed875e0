import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useLocation, useRouter } from '@tanstack/react-router';
import { MANY_SESSIONS } from '@vivarium/contract';
import { useEffect } from 'react';
import { sessionsAheadQuery } from '../shared/api/sessions.ts';
import { shownSeriesQuery } from '../shared/charts/use-series.ts';
import { currentEnsemble } from '../shared/http/address.ts';
import { type StreamState, useStream } from '../shared/stores/stream-store.ts';
import { pageAt } from './pages.ts';

/** Counts connections, because every status poll reports them. The number of sessions needs `mntr`. */
const hasManyClients = ({ ensemble }: StreamState): boolean =>
  (ensemble?.members ?? []).reduce((sum, { connections }) => sum + (connections ?? 0), 0) > MANY_SESSIONS;

/** Time that the first page has to itself once the stream is live, ms. */
const FIRST_PAGE_MS = 1_000;

/**
 * Loads the pages that take longest while the Overview is shown, where the next click opens a page. Elsewhere that would
 * delay the user's requests. If there are many sessions, also keeps the server's reading of them ready.
 */
export function usePagesAhead(): void {
  const router = useRouter();
  const queries = useQueryClient();
  const isLive = useStream(({ link }) => link.state === 'live');
  const isOverview = useLocation({ select: (place) => pageAt(place)?.name === 'nav.overview' });
  const enabled = useStream(hasManyClients);
  useQuery({ ...sessionsAheadQuery, enabled, notifyOnChangeProps: [] });
  useEffect(() => {
    if (!isLive || !isOverview) return;
    let isShown = true;
    const load = async (): Promise<void> => {
      for (const to of ['/c/$conn/tree', '/c/$conn/sessions', '/c/$conn/metrics'] as const)
        if (isShown) await router.preloadRoute({ to, params: { conn: currentEnsemble } });
      if (isShown) await queries.prefetchQuery(shownSeriesQuery({}));
    };
    const timer = setTimeout(() => void load(), FIRST_PAGE_MS);
    return () => {
      isShown = false;
      clearTimeout(timer);
    };
  }, [isLive, isOverview, router, queries]);
}
