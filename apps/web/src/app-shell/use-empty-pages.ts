import { useBlockedCommands, useIsWatchCountBlocked } from '../shared/four-letter/use-blocked-commands.ts';
import { useStream } from '../shared/stores/stream-store.ts';
import type { Page } from './pages.ts';

/** Returns the pages of Clients that have nothing to show, because the members block their commands. */
export function useEmptyPages(): Page['name'][] {
  const { connection, isLoading: isAsking, byAll } = useBlockedCommands();
  const isLoading = useStream(({ ensemble }) => ensemble === null) || isAsking;
  const hasTap = connection?.dataSources.some(
    ({ name, state }) => name === 'observer-tap' && state !== 'off',
  );
  const hasNoWatches = useIsWatchCountBlocked();
  const hasNoLoad = byAll('cons') && byAll('mntr') && !hasTap;
  // A tab that appears late is better than one that vanishes under the pointer.
  return [
    ...(isLoading || hasNoWatches ? (['nav.watches'] as const) : []),
    ...(isLoading || hasNoLoad ? (['nav.load'] as const) : []),
  ];
}
