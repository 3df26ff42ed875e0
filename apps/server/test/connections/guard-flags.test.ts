// @module-tag ci
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { ZooKeeper } from '@vivarium/client';
import { type GuardView, UNLOCKED_MS } from '@vivarium/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { restoreSubtree } from '../../../cli/src/index.ts';
import { backUpOnce } from '../../src/backups/once/backup-once.ts';
import { GuardedWrites } from '../../src/writes/guard/guarded-writes.ts';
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
  const prod = await startStandalone('shop');
  const names = ['given', await desktop.add(address), await desktop.add(prod.address, { tag: 'PROD' })];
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

it.each([{}, { name: 'other' }])(
  'refuses a restore with %j if one of two saved twins is PROD',
  async (flags) => {
    const { address } = await startStandalone('app');
    const desktop = await Desktop.start({ isSavedOnly: true });
    await desktop.add(address, { tag: 'PROD' });
    await desktop.add(address);
    await desktop.stop();
    const connection = { connect: address, adminPort: 0, dataDir: desktop.dataDir, ...flags };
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
  },
);

it('refuses a restore through a new address if a connection with another chroot is locked', async () => {
  const { address, port } = await startStandalone('app');
  const zk = new ZooKeeper(address);
  await zk.connect();
  await zk.create('/app/deep');
  await zk.close();
  const desktop = await Desktop.start({ isSavedOnly: true });
  const name = await desktop.add(`${address}/app/deep`);
  await desktop.ask(`/c/${name}/guard`, { action: 'mode', mode: 'locked' });
  await desktop.stop();
  const forwarder = createServer({ allowHalfOpen: true }, (socket) =>
    pipeline(socket, connect(port, '127.0.0.1'), socket, () => undefined),
  );
  await once(forwarder.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void forwarder.close());
  const source = await temporaryFolder();
  await backUpOnce({ connect: address, adminPort: 0, backups: { to: source, source: 'walk' } });
  const forwarded = `127.0.0.1:${(forwarder.address() as AddressInfo).port}`;
  const printed: string[] = [];
  const outcome = await restoreSubtree({
    source,
    wanted: null,
    signal: new AbortController().signal,
    path: '/app',
    connection: { connect: forwarded, adminPort: 0, dataDir: desktop.dataDir },
    print: (line) => printed.push(line),
    confirm: async () => true,
  });
  expect([outcome, printed.at(-1)]).toEqual(['declined', expect.stringContaining('is locked')]);
});

it('keeps the unlock of a restore through a slow answer and slow writes', async () => {
  const [old, target, source] = [
    await startStandalone('app'),
    await startStandalone('x'),
    await temporaryFolder(),
  ];
  await backUpOnce({ connect: old.address, adminPort: 0, backups: { to: source, source: 'walk' } });
  const file = join(await temporaryFolder(), 'prod.yaml');
  await writeFile(file, `name: prod\ntag: PROD\nconnect: ${target.address}`);
  const [now, batch] = [Date.now, GuardedWrites.prototype.batch];
  let waits = 0;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(Date, 'now').mockImplementation(() => now() + waits * 2 * UNLOCKED_MS);
  vi.spyOn(GuardedWrites.prototype, 'batch').mockImplementation(function (this: GuardedWrites, ...args) {
    waits += 1;
    return batch.apply(this, args);
  });
  const printed: string[] = [];
  const outcome = await restoreSubtree({
    source,
    wanted: null,
    signal: new AbortController().signal,
    path: '/app',
    connection: { connectConfig: { file, ensemble: null }, adminPort: 0, dataDir: await temporaryFolder() },
    unlockReason: 'deleted by mistake',
    print: (line) => printed.push(line),
    async confirm() {
      waits += 1;
      return true;
    },
  });
  expect([outcome, waits > 1], printed.join('\n')).toEqual(['done', true]);
});

it('names each variable that "up" does not read, except the secrets of its file', async () => {
  const { address } = await startStandalone('app');
  const file = join(await temporaryFolder(), 'app.yaml');
  await writeFile(
    file,
    `name: app\nconnect: ${address}\nauth: { scheme: digest, secret: { env: VIVARIUM_READONLY } }`,
  );
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const [name, value] of Object.entries({ READONLY: 'a:b', PROXY_PASWORD: 'x', SERVER_LISTEN: '' }))
    vi.stubEnv(`VIVARIUM_${name}`, value);
  const desktop = await Desktop.start({ connectConfig: { file, ensemble: null } });
  expect((await desktop.ask<GuardView>('/guard')).configWarnings).toEqual([
    'VIVARIUM_PROXY_PASWORD: unknown setting; the closest match is VIVARIUM_PROXY_PASSWORD',
    expect.stringContaining('VIVARIUM_SERVER_LISTEN: has no effect on "vivarium up"'),
  ]);
});

it('warns about a mistake of the command line also on the page of a saved connection', async () => {
  const { address } = await startStandalone('app');
  const desktop = await Desktop.start({ isSavedOnly: true, protectedPrefixes: ['/app/*'] });
  const { configWarnings } = await desktop.ask<GuardView>(`/c/${await desktop.add(address)}/guard`);
  expect(configWarnings).toEqual([expect.stringContaining('--protect')]);
});
