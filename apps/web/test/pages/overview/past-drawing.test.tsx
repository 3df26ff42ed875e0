// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, renderHook } from '@testing-library/react';
import type { OutlineView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { useDrawnTree } from '../../../src/pages/overview/drawing/use-drawn-tree.ts';
import { TreeContext } from '../../../src/shared/stores/tree-context.ts';
import { TreeStore } from '../../../src/shared/stores/tree-store.ts';
import { PastContext } from '../../../src/shared/url/past-moment.ts';

const AT = '0x100000005';
const stat = { numChildren: 0, ephemeralOwner: '0x0' };

/** Answers like the server, which lists the children of both moments, and compares with the present by default. */
async function pastChildren(address: string): Promise<Response> {
  const isComparedWithItself = new URL(address, 'http://localhost').searchParams.get('with') === AT;
  const rows = [
    { name: 'deleted-since', stat },
    ...(isComparedWithItself ? [] : [{ name: 'made-since', stat, since: { what: 'added', below: 0 } }]),
  ];
  return Response.json({ path: '/', stat, rows, total: rows.length, more: false, readAtMs: 0 });
}

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

it('draws no znode in a past tree that was created after its moment', async () => {
  vi.stubGlobal('fetch', pastChildren);
  const queries = new QueryClient();
  const wrapper = ({ children }: { readonly children: ReactNode }) => (
    <QueryClientProvider client={queries}>
      <TreeContext value={new TreeStore()}>
        <PastContext value={{ at: AT, zxid: AT, atMs: 0 }}>{children}</PastContext>
      </TreeContext>
    </QueryClientProvider>
  );
  const [tree] = renderHook(() => useDrawnTree({ current: null }, {} as OutlineView), { wrapper }).result
    .current;
  await tree.fit({ size: { width: 800, height: 480 }, cards: new Map(), preferred: [] });
  const drawn = tree.drawing.get()?.placed.map(({ branch }) => `${branch.id} ${branch.count}`);
  expect(drawn).toEqual(['/ 1', '/deleted-since 0']);
});
