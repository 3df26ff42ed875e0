// @vitest-environment happy-dom

import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { type ActivityNavigator, Filters } from '../../../src/pages/activity/filters.tsx';

const ID = '0x1000a3b5c7d0004';
const ALIAS = 's-ccb2fb85';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function filterByClient(value: string): ActivityNavigator {
  const onGo = vi.fn<ActivityNavigator>();
  render(
    <QueryClientProvider client={new QueryClient()}>
      <Filters search={{}} counts={undefined} onGo={onGo} />
    </QueryClientProvider>,
  );
  fireEvent.click(screen.getByText(/^Client/));
  const field = screen.getByLabelText(/^Address, or session/);
  fireEvent.change(field, { target: { value } });
  fireEvent.submit(field.closest('form') as HTMLFormElement);
  return onGo;
}

it.each([ID, ID.slice(2), String(BigInt(ID)), `Expiring session ${ID}, timeout of 6000ms exceeded`])(
  'puts only the alias into the URL of Activity for the client "%s"',
  async (text) => {
    const send = vi.fn(async () => Response.json({ alias: ALIAS }));
    vi.stubGlobal('fetch', send);
    const onGo = filterByClient(text);
    await waitFor(() => expect(onGo).toHaveBeenCalledWith({ session: ALIAS }));
    expect(send).toHaveBeenCalledExactlyOnceWith(
      '/api/activity/alias',
      expect.objectContaining({ body: JSON.stringify({ id: ID }) }),
    );
  },
);

it.each(['10', '10.0.0.7:51234', 'fe80'])('filters Activity by the address %s', async (client) => {
  const onGo = filterByClient(client);
  await waitFor(() => expect(onGo).toHaveBeenCalledWith({ client }));
});

it('refuses a client filter that may contain a session id in an unknown form', async () => {
  const onGo = filterByClient(`sid_${ID.slice(2)}`);
  await screen.findAllByRole('alert');
  expect(onGo).not.toHaveBeenCalled();
});
