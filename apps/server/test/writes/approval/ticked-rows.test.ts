// @module-tag ci
import type { AuditPage, NodeView, UndoResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { create, type ServedFile, serveFile } from '../../main/team/team-server.ts';

const YAML = `ensembles:
  - { name: shop, connect: MEMBER, mask: [/vault] }
access:
  - { role: admin, to: token:root, on: shop }
  - { role: editor, to: token:limited, on: shop, below: [/app/a, /app/b, /app/c] }
`;
const PATHS = ['/app/a', '/app/b', '/app/c', '/app/other'];
const guard = { reviewed: true };

let served: ServedFile;
beforeAll(async () => {
  served = await serveFile(YAML, ['root', 'limited']);
  for (const path of ['/app', ...PATHS, '/open', '/open/moved', '/open/left'])
    await create(served.as('root'), 'shop', path);
});
afterAll(() => served.close());

const values = (): Promise<string[]> =>
  Promise.all(
    PATHS.map(async (path) =>
      atob((await served.as('root').get(`/api/tree/node?path=${path}`)).json<NodeView>().data),
    ),
  );

it.each([0b0001, 0b0111, 0b1000, 0b1011])(
  'asks for the rights of exactly the ticked rows: %i',
  async (bits) => {
    const editor = served.as('limited');
    const asked = { under: '/app', query: 'secret', in: ['data'], as: 'text', matchCase: true };
    const { id: search } = await editor.run('/api/bulk/search', asked);
    const { id: plan } = await editor.run('/api/bulk/replace-plan', { search, replacement: 'new' });
    const checked = PATHS.filter((_, index) => bits & (1 << index));
    const subtrees = ['/app', ...PATHS].map((path) => ({ path, isTicked: checked.includes(path) }));
    const request = { plan, ticks: { subtrees }, guard };
    if (checked.includes('/app/other'))
      expect((await editor.post('/api/bulk/replace', request)).json()).toMatchObject({ code: 'NO_RIGHT' });
    else {
      const { id } = await editor.run('/api/bulk/replace', request);
      expect(await values()).toEqual(PATHS.map((path) => (checked.includes(path) ? 'new' : 'secret')));
      const { job } = (await editor.post('/api/undo', { id, guard })).json<UndoResult>();
      if (job) await editor.until(job);
    }
    expect(await values()).toEqual(PATHS.map(() => 'secret'));
  },
);

it('masks the history of a znode only if its row of a move was ticked', async () => {
  const admin = served.as('root');
  const move = { kind: 'move', path: '/open', target: '/vault' };
  const { id: plan } = await admin.run('/api/bulk/copy-plan', move);
  const ticks = { subtrees: [{ path: '/vault/left', isTicked: false }] };
  expect((await admin.run('/api/bulk/copy', { ...move, plan, ticks, guard })).fault).toBeNull();
  const { records } = (await admin.get('/api/audit')).json<AuditPage>();
  const showsValue = async (path: string): Promise<boolean> => {
    const id = records.find((each) => each.path === path && each.op === 'create')?.undo;
    const { status, text } = await served.as('limited').get(`/api/undo/values?id=${id}&path=${path}`);
    expect(status).toBe(200);
    return text.includes(btoa('secret'));
  };
  expect([await showsValue('/open/left'), await showsValue('/open/moved')]).toEqual([true, false]);
});
