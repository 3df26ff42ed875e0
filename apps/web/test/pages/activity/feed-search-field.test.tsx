// @vitest-environment happy-dom

import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { FeedSearchField } from '../../../src/pages/activity/feed-search-field.tsx';

const ID = '0x1000a3b5c7d0004';
const ALIAS = 's-ccb2fb85';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function filterBy(value: string) {
  const onGo = vi.fn();
  render(
    <QueryClientProvider client={new QueryClient()}>
      <FeedSearchField search={{}} onGo={onGo} />
    </QueryClientProvider>,
  );
  const field = screen.getByRole('searchbox');
  fireEvent.change(field, { target: { value } });
  fireEvent.keyDown(field, { key: 'Enter' });
  return onGo;
}

it.each([ID, ID.slice(2), String(BigInt(ID)), `Expiring session ${ID}, timeout of 6000ms exceeded`])(
  'puts only the alias into the URL of Activity for the client "%s"',
  async (text) => {
    const send = vi.fn(async () => Response.json({ alias: ALIAS }));
    vi.stubGlobal('fetch', send);
    const onGo = filterBy(text);
    await waitFor(() => expect(onGo).toHaveBeenCalledWith({ session: ALIAS }));
    expect(send).toHaveBeenCalledExactlyOnceWith(
      '/api/activity/alias',
      expect.objectContaining({ body: JSON.stringify({ id: ID }) }),
    );
  },
);

it.each(['10', '10.0.0.7:51234', 'fe80'])('filters Activity by the address %s', async (client) => {
  const onGo = filterBy(client);
  await waitFor(() => expect(onGo).toHaveBeenCalledWith({ client }, true));
});

it.each([
  ['/app/config/', { path: '/app/config' }],
  ['ada', { q: 'ada' }],
  ['pay-2:8443', { q: 'pay-2:8443' }],
])('filters Activity by %s', (text, filter) => {
  expect(filterBy(text)).toHaveBeenCalledWith(filter, true);
});

it('refuses a client filter that may contain a session id in an unknown form', async () => {
  const onGo = filterBy(`sid_${ID.slice(2)}`);
  await screen.findAllByRole('alert');
  expect(onGo).not.toHaveBeenCalled();
});
