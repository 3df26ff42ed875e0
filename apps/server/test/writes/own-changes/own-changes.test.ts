import { ZooKeeper } from '@vivarium/client';
import type { AuditPage } from '@vivarium/contract';
import { digestIdOf } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runs } from '../../../../../e2e/harness/runs.ts';
import { Asker } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { EditRun } from './edit-run.ts';
import { Editing } from './editing.ts';

let page: TestDashboard;
let other: ZooKeeper;
let editing: Editing;

const aclOf = (perms: number) => [{ scheme: 'world', id: 'anyone', perms }];

beforeAll(async () => {
  page = await startTestDashboard({ isTheirs: true });
  other = new ZooKeeper(page.member);
  await other.connect();
  editing = new Editing(await Asker.enter(page), other);
});
afterAll(async () => {
  await other.close();
  await page.close();
});

it('shows and restores every replaced value, and undoes exactly what no other client has changed', async () => {
  const run = new EditRun(editing, Number(process.env.VIVARIUM_PROPERTY_SEED ?? 1));
  await run.run(20 + runs(80));
  expect(Object.values(run.counts)).not.toContain(0);
});

it('undoes an import, edits, ACL changes and a delete in reverse order', async () => {
  await other.create('/chain');
  const ids = [await editing.import('/chain', { a: 'one', b: 'two' })];
  for (const perms of [23, 19])
    ids.push(
      await editing.write('/chain/a', `with ${perms}`),
      await editing.setAcl('/chain/a', aclOf(perms)),
    );
  expect((await editing.values(ids[4] as string, '/chain/a')).acl).toEqual({
    before: aclOf(23),
    after: aclOf(19),
  });
  ids.push(await editing.write('/chain/a', undefined));
  for (const id of ids.toReversed()) expect(await editing.undo(id), id).toBeDefined();
  expect((await other.getChildren('/chain')).children).toEqual([]);
  expect((await editing.history('/chain/a')).changes).toMatchObject([
    ...ids.map((id) => ({ id, who: expect.stringMatching(/^page-/), isUndone: true, othersBefore: null })),
    ...ids.map(() => ({ isUndo: true, isUnconfirmed: false, othersBefore: null })),
  ]);
});

it('does not undo a create after another client has changed the ACL', async () => {
  const id = await editing.write('/adopted', 'one');
  await other.setACL('/adopted', aclOf(23));
  await editing.undo(id);
  expect(await editing.read('/adopted')).toBe('one');
});

it('withholds old values while the ACL refuses the dashboard', async () => {
  await other.create('/closed', 'secret');
  const id = await editing.write('/closed', 'next');
  await other.setACL('/closed', aclOf(16));
  expect((await editing.values(id, '/closed')).data).toEqual({ change: 'data', withheld: 'acl' });
});

it('withholds a value that its ACL of that time refuses, even if the znode is open today', async () => {
  const acl = [{ scheme: 'digest', id: digestIdOf('ada:pw'), perms: 31 }, ...aclOf(16)];
  const body = { path: '/opened', data: btoa('secret'), kind: 'persistent', acl, guard: { reviewed: true } };
  const { id } = (await editing.asker.post('/api/tree/create', body)).json<{ undo: { id: string } }>().undo;
  await other.setACL('/opened', aclOf(31));
  await other.setData('/opened', 'public');
  expect((await editing.values(id, '/opened')).data).toEqual({ change: 'created', withheld: 'acl' });
  await editing.asker.post('/api/identity', { scheme: 'digest', auth: 'ada:pw' });
  expect((await editing.values(id, '/opened')).data?.after).toBe(btoa('secret'));
});

it('lists a job once and without its preview, and finds it by a znode that it wrote', async () => {
  await other.create('/listed');
  const first = await editing.write('/listed', 'top');
  const job = await editing.import('/listed', { a: 'one', b: 'two' });
  const list = async (more = '') =>
    (await editing.asker.get(`/api/audit?actions=true${more}`)).json<AuditPage>().records;
  expect((await list()).slice(0, 2)).toMatchObject([{ op: 'import', undo: job }, { undo: first }]);
  expect(await list('&path=/listed/a')).toMatchObject([{ op: 'create', job }]);
  await editing.undo(job);
  expect((await list()).slice(0, 2)).toMatchObject([{ op: 'undo' }, { job, undo: null, isUndone: true }]);
});
