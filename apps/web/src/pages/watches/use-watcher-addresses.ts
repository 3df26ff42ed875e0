import { useQueryClient } from '@tanstack/react-query';
import type { WatchList } from '@vivarium/contract';
import { useEffect } from 'react';
import { refreshSessionHosts } from '../../shared/api/sessions.ts';
import { useSessionAddresses } from '../../shared/stores/session-addresses.ts';

/**
 * Returns the client address of each session, by alias. If a watcher has none, the addresses are fetched again, but only
 * once for each reading of the list: the session may have ended, or `cons` may be blocked.
 */
export function useWatcherAddresses(list: WatchList): ReadonlyMap<string, string> {
  const queries = useQueryClient();
  const addresses = useSessionAddresses();
  const isUnknown = (alias: string): boolean => !addresses.has(alias);
  const isMissing =
    list.byPath.some(({ sessions }) => sessions.some(isUnknown)) ||
    list.bySession.some(({ session }) => isUnknown(session)) ||
    list.topSessions?.some(({ name }) => isUnknown(name));
  const incompleteAtMs = isMissing ? list.readAtMs : null;
  useEffect(() => {
    if (incompleteAtMs === null) return;
    refreshSessionHosts(queries);
  }, [incompleteAtMs, queries]);
  return addresses;
}
