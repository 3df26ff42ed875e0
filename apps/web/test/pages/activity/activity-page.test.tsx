// @vitest-environment happy-dom
import { QueryClientProvider } from '@tanstack/react-query';
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { act, cleanup, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { ActivityPage } from '../../../src/pages/activity/activity-page.tsx';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';

const FAILED = 'The history could not be read';
const counts = { writes: 0, sessions: 0, members: 0, elections: 0, alerts: 0, applications: 0 };
const quiet = { fromMs: 0, toMs: 1, keptFromMs: null, more: false, writesBy: 'count', counts, entries: [] };

const fail = () => Promise.reject(new TypeError('Failed to fetch'));
const hang = () => new Promise<Response>(() => {});
const heading = () => screen.getByTestId('activity-heading').textContent;

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

/** Opens Activity. Returns a function that polls once more, with another answer. */
function open(first: () => Promise<Response>) {
  let answer = first;
  vi.stubGlobal('fetch', (address: string) => (address.includes('/activity?') ? answer() : hang()));
  const queries = createQueryClient();
  const routeTree = createRootRoute({ component: ActivityPage });
  render(
    <QueryClientProvider client={queries}>
      <RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />
    </QueryClientProvider>,
  );
  return (next: () => Promise<Response>) => {
    answer = next;
    act(() => void queries.refetchQueries({ queryKey: ['activity'] }));
  };
}

it('heads Activity with the failure of its first request, also during the next attempt', async () => {
  const poll = open(fail);
  await waitFor(() => expect(heading()).toBe(FAILED));
  poll(hang);
  await waitFor(() => expect(screen.queryByRole('alert')).toBeNull());
  expect(heading()).toBe(FAILED);
});

it('does not call Activity quiet while its requests fail', async () => {
  const succeed = async () => Response.json(quiet);
  const poll = open(succeed);
  await waitFor(() => expect(heading()).toMatch(/^No notable event/));
  poll(fail);
  await waitFor(() => expect(heading()).toBe(FAILED));
  poll(succeed);
  await waitFor(() => expect(heading()).toMatch(/^No notable event/));
});
