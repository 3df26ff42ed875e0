import type { GuardView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { backUpOnce } from '../../../src/main/backup-once.ts';
import { restoreSubtree } from '../../../src/main/restore-subtree.ts';
import { Desktop, startStandalone, temporaryFolder } from './desktop.ts';

it('applies --safe-mode and --protect to every ensemble, however it was added', async () => {
  const first = await startStandalone('first');
  const both = await startStandalone('both');
  const saved = await startStandalone('saved');
  const desktop = await Desktop.start({ connect: first.address });
  const names = [await desktop.add(both.address), await desktop.add(saved.address)];
  for (const name of names) await desktop.ask(`/c/${name}/guard`, { action: 'mode', mode: 'open' });

  await desktop.restart({ connect: both.address, safeMode: 'locked', protectedPrefixes: ['/app'] });
  names.push(await desktop.add(first.address));
  for (const name of names) {
    await desktop.connected(name);
    const { mode, prefixes, connection } = await desktop.ask<GuardView>(`/c/${name}/guard`);
    expect([mode, prefixes]).toEqual(['locked', ['/zookeeper', '/app']]);
    const write = { path: '/written', data: '', kind: 'persistent', guard: { reviewed: true } };
    expect((await desktop.send(`/c/${name}/tree/create`, write)).json()).toMatchObject({ code: 'LOCKED' });
    await desktop.ask(`/c/${name}/guard`, { action: 'unlock', name: connection });
    const loosened = await desktop.send(`/c/${name}/guard`, { action: 'mode', mode: 'review' });
    expect(loosened.json()).toMatchObject({ code: 'SET_AT_START' });
  }
});

it('loosens only the ensemble of the command line with --safe-mode open', async () => {
  const { address } = await startStandalone('app');
  const desktop = await Desktop.start({ connect: address, name: 'given', safeMode: 'open' });
  const names = ['given', await desktop.add(address), await desktop.add(address, { tag: 'PROD' })];
  const guards = await Promise.all(names.map((name) => desktop.ask<GuardView>(`/c/${name}/guard`)));
  expect(guards.map(({ mode }) => mode)).toEqual(['open', 'review', 'locked']);
});

it('keeps a saved PROD ensemble locked when --connect leads to it', async () => {
  const { address, port } = await startStandalone('app');
  const desktop = await Desktop.start({ isSavedOnly: true });
  const name = await desktop.add(address, { tag: 'PROD' });
  for (const connect of [address, `localhost:${port}/app`]) {
    await desktop.restart({ connect, safeMode: 'open' });
    expect(await desktop.saved()).toMatchObject([{ status: { kind: 'replaced' } }]);
    expect(await desktop.ask(`/c/${name}/guard`)).toMatchObject({ mode: 'locked', tag: 'PROD' });
  }
});

it('refuses to restore into an ensemble that is saved with the tag PROD, also if it is saved twice', async () => {
  const { address } = await startStandalone('app');
  const desktop = await Desktop.start({ isSavedOnly: true });
  await desktop.add(address, { tag: 'PROD' });
  await desktop.add(address);
  await desktop.stop();
  const connection = { connect: address, adminPort: 0, dataDir: desktop.dataDir };
  const source = await temporaryFolder();
  await backUpOnce({ ...connection, backups: { to: source, source: 'walk' } });
  const printed: string[] = [];
  const { signal } = new AbortController();
  const outcome = await restoreSubtree({
    source,
    wanted: null,
    signal,
    path: '/app',
    connection,
    print: (line) => printed.push(line),
    confirm: async () => true,
  });
  expect([outcome, printed.at(-1)]).toEqual(['declined', expect.stringContaining('is locked (tag: PROD)')]);
});
