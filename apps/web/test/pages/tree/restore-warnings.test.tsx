// @vitest-environment happy-dom
import { QueryClientProvider } from '@tanstack/react-query';
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { RestoreWarnings } from '../../../src/pages/tree/past/restore-warnings.tsx';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';

const AT = '0x100000005';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function renderWith(fetch: () => Promise<Response>): HTMLElement {
  vi.stubGlobal('fetch', fetch);
  return render(
    <QueryClientProvider client={createQueryClient()}>
      <RestoreWarnings path="/kafka" moment={{ at: AT, zxid: AT, atMs: 0 }} />
    </QueryClientProvider>,
  ).container;
}

it('warns before a restore if the applications could not be checked', async () => {
  renderWith(() => Promise.reject(new TypeError('Failed to fetch')));
  await screen.findByText('Vivarium could not determine whether an application uses this.');
  expect(screen.queryByText(/^Checking/)).toBeNull();
});

it('says before a restore that it checks the applications, until it finds none', async () => {
  const container = renderWith(async () => Response.json({ warnings: [] }));
  expect(container.textContent).toBe('Checking whether an application uses this…');
  await waitFor(() => expect(container.textContent).toBe(''));
});
