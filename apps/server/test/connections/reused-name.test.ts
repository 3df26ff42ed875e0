// @module-tag ci
import { join } from 'node:path';
import { findPoint } from '@vivarium/backups';
import { ensembleFolder } from '@vivarium/platform';
import { expect, it } from 'vitest';
import { restoreSubtree } from '../../../cli/src/index.ts';
import { backUpOnce } from '../../src/backups/once/backup-once.ts';
import { Desktop, SAVED, startStandalone, temporaryFolder } from './desktop.ts';

const NEWEST = { wanted: null, signal: new AbortController().signal };

/** Saves `old` as "orders" with a protected path, removes it, and saves `next` under that name with a lock. */
async function addTwice(old: string, next: string): Promise<Desktop> {
  const desktop = await Desktop.start(SAVED);
  await desktop.add(old, { title: 'orders' });
  await desktop.ask('/c/orders/guard', { action: 'protect', prefixes: ['/old'] });
  await desktop.ask('/server/ensembles/remove', { name: 'orders' });
  await desktop.add(next, { title: 'orders' });
  await desktop.ask('/c/orders/guard', { action: 'mode', mode: 'locked' });
  return desktop;
}

function backUp(connect: string, to: string): ReturnType<typeof backUpOnce> {
  return backUpOnce({ connect, name: 'orders', adminPort: 0, backups: { to, source: 'walk' } });
}

it.each(['the same', 'other'])('applies the lock of a name added again with %s servers', async (servers) => {
  const old = await startStandalone('app');
  const { address } = servers === 'other' ? await startStandalone('app') : old;
  const desktop = await addTwice(old.address, address);
  await desktop.stop();
  const source = await temporaryFolder();
  const { backup } = await backUp(address, source);
  const connection = { connect: address, name: 'orders', adminPort: 0, dataDir: desktop.dataDir };
  const printed: string[] = [];
  const outcome = await restoreSubtree({
    ...NEWEST,
    source,
    path: '/app',
    connection,
    print: (line) => printed.push(line),
    confirm: async () => true,
  });
  expect([outcome, printed.at(-1)]).toEqual(['declined', expect.stringContaining('is locked')]);

  await desktop.restart({ ...connection, backups: { to: source } });
  expect(await desktop.ask('/c/orders/guard')).toMatchObject({ mode: 'locked' });
  await expect.poll(async () => (await desktop.send('/c/orders/backups')).text).toContain(backup?.id);
});

it('opens the earlier records of a name if the servers are only theirs', async () => {
  const [old, next] = [await startStandalone('old'), await startStandalone('next')];
  const desktop = await addTwice(old.address, next.address);
  await desktop.restart({ connect: old.address, name: 'orders' });
  expect(await desktop.ask('/guard')).toMatchObject({ mode: 'review', prefixes: ['/zookeeper', '/old'] });
});

it('restores the backup of the saved connection that --ensemble names', async () => {
  const [old, next] = [await startStandalone('old'), await startStandalone('next')];
  const desktop = await addTwice(old.address, next.address);
  const { dataDir: source } = desktop;
  const storedAs = String((await desktop.saved())[0]?.yaml.match(/zk_\w+/));
  const [removed, current] = [ensembleFolder(source, 'orders'), ensembleFolder(source, storedAs)];
  await backUp(old.address, join(removed, 'backups'));
  await expect(findPoint({ ...NEWEST, source, ensemble: 'orders' })).rejects.toThrow(`${current} has no`);
  await backUp(next.address, join(current, 'backups'));
  for (const choice of [{ source, ensemble: 'orders' }, { source, ensemble: storedAs }, { source: removed }])
    await expect(findPoint({ ...NEWEST, ...choice })).resolves.toMatchObject({ losses: [] });
  await expect(findPoint({ ...NEWEST, source })).rejects.toThrow(`${removed} (as SOURCE), orders.`);
});

it.each([
  ['orders', ''],
  ['other', '/old/deep'],
])('keeps the tag PROD of the servers under the name %s with the chroot "%s"', async (name, chroot) => {
  const [old, next] = [await startStandalone('old'), await startStandalone('next')];
  const desktop = await addTwice(old.address, next.address);
  const write = {
    path: '/old/deep',
    data: '',
    kind: 'persistent',
    guard: { reviewed: true, confirm: '/old' },
  };
  await desktop.ask(`/c/${await desktop.add(old.address)}/tree/create`, write);
  await desktop.add(old.address, { tag: 'PROD' });
  await desktop.restart({ connect: old.address + chroot, name });
  expect(await desktop.ask('/guard')).toMatchObject({ mode: 'locked', tag: 'PROD' });
});
