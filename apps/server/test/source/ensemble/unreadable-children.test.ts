// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type { Change } from '@vivarium/contract';
import { digestIdOf, joinPath, Perms } from '@vivarium/jute';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startTestDashboard } from '../../dashboard.ts';
import { PageClient } from '../../page-client.ts';

const PRIVATE = { acl: [{ scheme: 'digest', id: digestIdOf('other:secret'), perms: Perms.all }] };
const FOLDERS = ['/', '/busy', '/plain', '/swap'];

it('tells a page to list exactly those open folders in which an unreadable child has come or gone', async () => {
  const dashboard = await startTestDashboard({ isTheirs: true });
  const other = new ZooKeeper(dashboard.member);
  const getChildren = vi.spyOn(ZooKeeper.prototype, 'getChildren');
  onTestFinished(async () => {
    getChildren.mockRestore();
    await other.close();
    await dashboard.close();
  });
  for (const path of FOLDERS.slice(1)) await other.create(path);
  await other.create('/swap/old', '', PRIVATE);
  const page = await PageClient.enter(dashboard.serving);
  const look = (lists: string[]) =>
    page.socket.send(
      JSON.stringify({ type: 'look', open: [], focus: null, inView: { lists, stats: FOLDERS, values: [] } }),
    );
  look([]);
  await page.change(
    (change) => change.kind === 'znode' && change.change === 'stat' && change.path === '/swap',
  );
  look(FOLDERS);
  const watches = () => getChildren.mock.calls.filter(([, options]) => options?.watch).length;
  await vi.waitUntil(() => watches() >= FOLDERS.length, 20_000);
  await Promise.allSettled(getChildren.mock.results.map(({ value }) => value));

  const writes = other.multi();
  for (let index = 0; index < 50; index += 1)
    for (const folder of ['/plain', '/busy']) writes.create(`${folder}/n${index}`);
  for (const folder of ['/', '/busy', '/swap']) writes.create(joinPath(folder, 'private'), '', PRIVATE);
  await writes.delete('/swap/old').commit();
  const first = await page.change((change) => change.kind === 'znode' && change.path === '/plain/n0');
  const folderOf = (change: Change) =>
    change.kind === 'znode' && change.change === 'children' ? change.path : [];
  const relisted = () => page.changes.slice(page.changes.indexOf(first)).flatMap(folderOf).sort();
  await expect.poll(relisted, { timeout: 20_000 }).toEqual(['/', '/busy', '/swap']);
});
