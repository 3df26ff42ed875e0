// @vitest-environment happy-dom
import { QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, renderHook, waitFor } from '@testing-library/react';
import type { UnitRow } from '@vivarium/contract';
import { afterEach, expect, it, vi } from 'vitest';
import { useRows } from '../../../src/pages/applications/use-rows.ts';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';
import type { PagedRows } from '../../../src/shared/ui/table/long-table.tsx';
import { unitRow } from './samples.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function show() {
  const server = {
    rows: Array.from({ length: 1_000 }, (_, nth) => unitRow(`c${nth}`)),
    offsets: new Set<number>(),
  };
  vi.stubGlobal('fetch', async (url: string) => {
    const query = new URL(url, 'http://localhost').searchParams;
    const offset = Number(query.get('offset'));
    const rows = server.rows.filter(({ name }) => name.includes(query.get('q') ?? ''));
    server.offsets.add(offset);
    return Response.json({
      total: rows.length,
      offset,
      rows: rows.slice(offset, offset + 100),
    });
  });
  const client = createQueryClient();
  const hook = renderHook((q?: string) => useRows('units', { id: 'solr:/solr', at: null }, { q }, true), {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });
  const paged = () => hook.result.current.table.rows as PagedRows<UnitRow>;
  return { ...hook, server, paged, refresh: () => act(() => client.refetchQueries()) };
}

it('fetches only the first page of an application’s rows and the pages in view', async () => {
  const { paged, server } = show();
  await waitFor(() => expect(paged().count).toBe(1_000));
  act(() => paged().onRange(590, 610, 0));
  await waitFor(() => expect([paged().at(599)?.name, paged().at(600)?.name]).toEqual(['c599', 'c600']));
  expect([...server.offsets]).toEqual([0, 500, 600]);
});

it('keeps the rows of the last filter until those of the next one arrive', async () => {
  const { result, rerender } = show();
  await waitFor(() => expect(result.current.total).toBe(1_000));
  rerender('c999');
  expect([result.current.total, result.current.table.isBusy]).toEqual([1_000, true]);
  await waitFor(() => expect(result.current.table.rows).toEqual([unitRow('c999')]));
});

it('holds the order of paged rows under the pointer, while their cells stay live', async () => {
  const { result, paged, server, refresh } = show();
  await waitFor(() => expect(paged().count).toBe(1_000));
  act(() => result.current.hold.begin());
  server.rows.splice(5, 1);
  server.rows.unshift(unitRow('c5', { status: 'noLeader' }));
  await refresh();
  await waitFor(() => expect(paged().at(5)).toMatchObject({ name: 'c5', status: 'noLeader' }));
  expect(result.current.hold.isBehind).toBe(true);
  act(() => result.current.hold.release());
  expect([paged().at(0)?.name, result.current.hold.isBehind]).toEqual(['c5', false]);
});
