// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { activityApi } from '../../../src/pages/activity/activity-api.ts';
import { Filters, type Go } from '../../../src/pages/activity/filters.tsx';

const ID = '0x1000a3b5c7d0004';
const ALIAS = 's-ccb2fb85';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

function filterByClient(value: string): Go {
  const onGo = vi.fn<Go>();
  render(<Filters search={{}} counts={undefined} onGo={onGo} />);
  fireEvent.click(screen.getByText(/^Client/));
  const field = screen.getByLabelText(/^Address, or session/);
  fireEvent.change(field, { target: { value } });
  fireEvent.submit(field.closest('form') as HTMLFormElement);
  return onGo;
}

it.each([ID, ID.slice(2), String(BigInt(ID)), `Expiring session ${ID}, timeout of 6000ms exceeded`])(
  'puts only the alias into the URL of Activity for the client "%s"',
  async (text) => {
    const alias = vi.spyOn(activityApi, 'alias').mockResolvedValue({ alias: ALIAS });
    const onGo = filterByClient(text);
    await waitFor(() => expect(onGo).toHaveBeenCalledWith({ session: ALIAS }));
    expect(alias).toHaveBeenCalledWith(ID);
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
