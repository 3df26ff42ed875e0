// @vitest-environment happy-dom
import { QueryClientProvider } from '@tanstack/react-query';
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router';
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { OverviewPage } from '../../../src/pages/overview/overview-page.tsx';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';
import { TreeContext } from '../../../src/shared/stores/tree-context.ts';
import { TreeStore } from '../../../src/shared/stores/tree-store.ts';
import { chooseLetterKeys } from '../../../src/shared/ui/keyboard/letter-keys.ts';
import { PastContext } from '../../../src/shared/url/past-moment.ts';

const AT = '0x100000005';
const application = { path: '/app', znodes: 1, recipe: null, parts: [], pace: [], writesPerMinute: 0 };
const outline = { applications: [application], others: { count: 0 }, nodes: null, readAtMs: 0 };

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

/** Opens the Overview of a past moment. Only the request for the outline is answered. */
function open(address: string, answer: () => Promise<Response>): void {
  vi.stubGlobal('fetch', (url: string) => (url.includes('/past/outline') ? answer() : new Promise(() => {})));
  const queries = createQueryClient();
  const root = createRootRoute();
  const page = createRoute({ getParentRoute: () => root, path: '/c/$conn', component: OverviewPage });
  const history = createMemoryHistory({ initialEntries: [address] });
  render(
    <QueryClientProvider client={queries}>
      <TreeContext value={new TreeStore()}>
        <PastContext value={{ at: AT, zxid: AT, atMs: 0 }}>
          <RouterProvider router={createRouter({ routeTree: root.addChildren([page]), history })} />
        </PastContext>
      </TreeContext>
    </QueryClientProvider>,
  );
}

it('shows the error on the Overview if the outline of a past moment cannot be read', async () => {
  open('/c/local', () => Promise.reject(new TypeError('Failed to fetch')));
  await screen.findByRole('alert');
  expect(screen.queryByText('Reading the tree…')).toBeNull();
});

it('switches the Overview between list and drawing with each press of L', async () => {
  const pressL = () => fireEvent.keyDown(document.activeElement ?? document.body, { key: 'l' });
  open('/c/local?as=list', async () => Response.json(outline));
  (await screen.findByRole('link', { name: /app/ })).focus();
  pressL();
  await screen.findByRole('button', { name: 'Diagram', pressed: true });
  pressL();
  await screen.findByRole('button', { name: 'List', pressed: true });
});

it('ignores L on the Overview if single-letter shortcuts are off', async () => {
  chooseLetterKeys(false);
  onTestFinished(() => chooseLetterKeys(true));
  open('/c/local?as=list', async () => Response.json(outline));
  const link = await screen.findByRole('link', { name: /app/ });
  link.focus();
  fireEvent.keyDown(link, { key: 'l' });
  expect(document.activeElement).toBe(link);
});
