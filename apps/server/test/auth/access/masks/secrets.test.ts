// @module-tag ci
import { backupOfMoment, type JobView, type NodeView } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Asker } from '../../../asker.ts';
import { type MaskedTeam, startMaskedTeam } from './masked-team.ts';

const guard = { reviewed: true };
const SECRETS = ['/kafka/config/users/alice', '/solr/security.json'];

let team: MaskedTeam;
let admin: Asker;
let editor: Asker;

beforeAll(async () => {
  team = await startMaskedTeam({ what: 'roleTaken', path: '/election', name: 'one', how: null });
  [admin, editor] = [team.as('admin'), team.as('editor')];
  await team.zk.create('/shop/db', 'db1', { parents: true });
});
afterAll(() => team.close());

/** Makes a backup, and returns the status of its download by an operator. */
async function downloadStatus(): Promise<number> {
  await team.now();
  const id = backupOfMoment(await team.backUp());
  return (await team.as('operator').get(`/api/backups/file?id=${id}`)).status;
}

it('lets an operator download a backup until it holds a secret', async () => {
  expect(await downloadStatus()).toBe(200);
  for (const path of SECRETS) await team.zk.create(path, 'hunter-two', { parents: true });
  expect(await downloadStatus()).toBe(403);
});

describe('by default', () => {
  const canSee = async ({ id }: JobView) => (await editor.get(`/api/jobs/items?id=${id}`)).status === 200;

  it('masks the secrets of known applications, unless the file says otherwise', async () => {
    const shown = () =>
      Promise.all(
        SECRETS.map(async (path) => (await editor.get(`/api/tree/node?path=${path}`)).json<NodeView>().data),
      );
    expect(await shown()).toEqual(['', '']);
    team.mask([], { maskSecrets: false });
    expect(await shown()).toEqual(SECRETS.map(() => btoa('hunter-two')));
    team.mask([]);
  });

  it('requires reveal only for a copy that touches a secret', async () => {
    const copy = (path: string) =>
      editor.run('/api/bulk/copy', { kind: 'copy', path, target: `${path}2`, guard });
    expect((await copy('/shop')).fault).toBeNull();
    expect((await copy('/solr')).fault).toMatchObject({ code: 'NO_RIGHT', about: 'reveal' });
    expect(await team.zk.exists('/solr2')).toBeNull();
  });

  it.each(['text', 'glob'])(
    'ends a search as %s partly done if it skips a secret, whether or not that matches',
    async (as) => {
      const search = async (under: string) =>
        (await editor.run('/api/bulk/search', { under, query: 'absent', as, in: ['data'], matchCase: true }))
          .fault?.code;
      expect([await search('/shop'), await search('/solr')]).toEqual([undefined, 'PARTLY_DONE']);
    },
  );

  it('hides only those jobs of an admin that have met a secret', async () => {
    const search = (under: string) =>
      admin.run('/api/bulk/search', { under, query: 'hunter', as: 'text', in: ['data'], matchCase: true });
    const compare = (path: string) => admin.run('/api/transfer/compare', { path, otherPath: path });
    for (const run of [search, compare])
      expect([await canSee(await run('/shop')), await canSee(await run('/solr'))]).toEqual([true, false]);
  });
});
