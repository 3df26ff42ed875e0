import { useRouter } from '@tanstack/react-router';
import { MANY_SESSIONS } from '@vivarium/contract';
import { useEffect } from 'react';
import { readSessionsAhead } from '../api/sessions.ts';
import { here } from '../wire/address.ts';

let isAsked = false;

/** Prepares the first visit of the Sessions page if there are many sessions, once for each load of the dashboard. */
export function useSessionsAhead(count: number | undefined): void {
  const router = useRouter();
  const isMany = (count ?? 0) > MANY_SESSIONS;
  useEffect(() => {
    if (!isMany || isAsked) return;
    isAsked = true;
    readSessionsAhead();
    void router.preloadRoute({ to: '/c/$conn/sessions', params: { conn: here } });
  }, [isMany, router]);
}
