// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, render } from '@testing-library/react';
import type { BlindSpot, ZnodeSessions } from '@vivarium/contract';
import { afterEach, expect, it } from 'vitest';
import { WatcherCount } from '../../../src/pages/tree/node/watcher-count.tsx';
import { freshNodeSessionsQuery } from '../../../src/shared/api/sessions.ts';

afterEach(cleanup);

const spot = (member: number, code: string, line: string | null = null): BlindSpot =>
  ({ member, word: 'wchc', reason: { code }, line }) as BlindSpot;
const LISTED = { watchedBy: [], toldOfData: [], possiblyWatchedBy: [] };

it.each<[string, Partial<ZnodeSessions>, string]>([
  ['no listed watch', { ...LISTED, blind: [spot(1, 'watchesIncomplete')] }, ''],
  [
    'watches on the node and on a parent',
    { ...LISTED, toldOfData: ['s-1'], possiblyWatchedBy: ['s-2', 's-3'] },
    '1 session is watching this znode and will be notified. 2 sessions are watching an ancestor and will be notified if the watch is recursive.',
  ],
  ['no answer', { blind: [spot(1, 'memberStopped')] }, ''],
])('the review before a save names only known watchers, given %s', (_, answer, text) => {
  const client = new QueryClient({ defaultOptions: { queries: { enabled: false } } });
  const sessions = { path: '/a', owner: null, watchedBy: null, blind: [], ...answer };
  client.setQueryData(freshNodeSessionsQuery('/a').queryKey, sessions);
  const { container } = render(
    <QueryClientProvider client={client}>
      <WatcherCount path="/a" />
    </QueryClientProvider>,
  );
  expect(container.textContent).toBe(text);
});
