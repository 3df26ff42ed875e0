import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { ZooKeeper } from '@vivarium/client';
import type { AddEnsembleResult, GuardView } from '@vivarium/contract';
import { expect, it, onTestFinished } from 'vitest';
import { Desktop, formOf, SAVED, startStandalone } from './desktop.ts';

it('locks every saved connection to the ensemble, and no other', async () => {
  const [server, other] = [await startStandalone('app'), await startStandalone('app')];
  const zk = new ZooKeeper(server.address);
  await zk.connect();
  for (const path of ['/app/deep', '/shop']) await zk.create(path);
  await zk.close();
  const forwarder = createServer({ allowHalfOpen: true }, (socket) =>
    pipeline(socket, connect(server.port, '127.0.0.1'), socket, () => undefined),
  );
  await once(forwarder.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void forwarder.close());
  const forwarded = forwarder.address() as AddressInfo;
  const desktop = await Desktop.start(SAVED);
  const names: string[] = [];
  for (const servers of [
    `localhost:${server.port}/app/deep`,
    server.address,
    `127.0.0.1:${forwarded.port}/shop`,
  ])
    names.push(await desktop.add(servers));
  const [first, , last] = names as [string, string, string];
  const stranger = await desktop.add(other.address);
  const choose = (name: string, mode: string) => desktop.ask(`/c/${name}/guard`, { action: 'mode', mode });
  const loosen = async (): Promise<void> => {
    for (const name of names) {
      const { connection } = await desktop.ask<GuardView>(`/c/${name}/guard`);
      await desktop.ask(`/c/${name}/guard`, { action: 'unlock', name: connection });
      await choose(name, 'open');
    }
  };
  const modes = () =>
    Promise.all(
      [...names, stranger].map(async (name) => (await desktop.ask<GuardView>(`/c/${name}/guard`)).mode),
    );
  const LOCKED = ['locked', 'locked', 'locked', 'review'];

  for (const name of names) {
    await choose(name, 'locked');
    expect(await modes(), name).toEqual(LOCKED);
    const write = { path: '/new', data: '', kind: 'persistent', guard: { reviewed: true } };
    for (const each of names)
      expect((await desktop.send(`/c/${each}/tree/create`, write)).text).toContain('LOCKED');
    await loosen();
  }

  await desktop.ask('/server/ensembles/switch', { name: last, part: 'connection', isOn: false });
  await choose(first, 'locked');
  await desktop.restart(SAVED);
  await desktop.ask('/server/ensembles/switch', { name: last, part: 'connection', isOn: true });
  expect(await modes(), 'a connection that was off').toEqual(LOCKED);

  await loosen();
  await desktop.stop();
  await writeFile(
    join(desktop.dataDir, 'ensembles', last, 'guard.json'),
    '{"version":2,"mode":"locked","prefixes":[]}',
  );
  await desktop.restart(SAVED);
  expect(await modes(), 'a lock of an earlier release').toEqual(LOCKED);
});

it.each(['', '/app'])('locks connections that are saved after the one with the chroot "%s"', async (root) => {
  const [server, other] = [await startStandalone('app'), await startStandalone('app')];
  const zk = new ZooKeeper(server.address);
  await zk.connect();
  for (const path of ['/shop', '/shop/deep']) await zk.create(path);
  await zk.close();
  const desktop = await Desktop.start(SAVED);
  await desktop.ask(`/c/${await desktop.add(server.address + root)}/guard`, {
    action: 'mode',
    mode: 'locked',
  });
  const write = { path: '/new', data: '', kind: 'persistent', guard: { reviewed: true } };
  const writeTo = async (servers: string) =>
    desktop.send(`/c/${await desktop.add(servers)}/tree/create`, write);
  expect((await writeTo(`${server.address}/shop/deep`)).text).toContain('LOCKED');
  expect((await writeTo(`${other.address}/app`)).status).toBe(200);
});

it('keeps the protected paths of a connection whose deep chroot is removed', async () => {
  const { address } = await startStandalone('app');
  const zk = new ZooKeeper(address);
  await zk.connect();
  await zk.create('/app/deep/db', '', { parents: true });
  await zk.close();
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(`${address}/app/deep`);
  await desktop.ask(`/c/${name}/guard`, { action: 'protect', prefixes: ['/db'] });
  const form = { ...formOf(address), name, keep: [] };
  const edited = await desktop.ask<AddEnsembleResult>('/server/ensembles/edit', form);
  const { prefixes } = await desktop.ask<GuardView>(`/c/${edited.name}/guard`);
  expect(prefixes).toEqual(['/zookeeper', '/app/deep/db']);
});
