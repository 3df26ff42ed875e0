// @module-tag ci
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { ZooKeeper } from '@vivarium/client';
import type { AddEnsembleResult, GuardView } from '@vivarium/contract';
import { SAVED_CONNECTIONS } from '@vivarium/platform';
import { expect, it, onTestFinished } from 'vitest';
import { Desktop, formOf, SAVED, startStandalone, temporaryFolder } from './desktop.ts';

const WRITE = { path: '/new', data: '', kind: 'persistent', guard: { reviewed: true } };

/** Starts a server, and returns three addresses that share neither a spelling nor a chroot. */
async function startSpelled() {
  const server = await startStandalone('app');
  const zk = new ZooKeeper(server.address);
  await zk.connect();
  for (const path of ['/app/deep', '/shop']) await zk.create(path);
  await zk.close();
  const forwarder = createServer({ allowHalfOpen: true }, (socket) =>
    pipeline(socket, connect(server.port, '127.0.0.1'), socket, () => undefined),
  );
  await once(forwarder.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void forwarder.close());
  const { port } = forwarder.address() as AddressInfo;
  return { server, addresses: [`localhost:${server.port}/app`, server.address, `127.0.0.1:${port}/shop`] };
}

function modesOf(desktop: Desktop, names: readonly string[]): Promise<string[]> {
  return Promise.all(names.map(async (name) => (await desktop.ask<GuardView>(`/c/${name}/guard`)).mode));
}

it.each([0, 1, 2])(
  'locks all connections to an ensemble if number %i is tagged like PROD',
  async (tagged) => {
    const { addresses } = await startSpelled();
    const desktop = await Desktop.start(SAVED);
    const stranger = await desktop.add((await startStandalone('app')).address);
    const names: string[] = [];
    for (const [index, address] of addresses.entries())
      names.push(await desktop.add(address, { tag: index === tagged ? 'Prod-eu' : 'DEV' }));

    for (const name of names) {
      const refusal = await desktop.send(`/c/${name}/tree/create`, WRITE);
      expect(refusal.text).toContain('LOCKED');
      const { connection } = await desktop.ask<GuardView>(`/c/${name}/guard`);
      const unlock = { action: 'unlock', name: connection };
      expect((await desktop.send(`/c/${name}/guard`, unlock)).text).toContain('REASON_SHORT');
      await desktop.ask(`/c/${name}/guard`, { ...unlock, reason: 'to loosen the mode' });
      const loosened = await desktop.send(`/c/${name}/guard`, { action: 'mode', mode: 'open' });
      expect(loosened.json()).toMatchObject({ code: 'SET_AT_START', about: 'tag: Prod-eu' });
    }
    expect(await modesOf(desktop, [stranger])).toEqual(['review']);

    await desktop.ask('/server/ensembles/remove', { name: names.splice(tagged, 1)[0] });
    expect(await modesOf(desktop, names)).toEqual(['review', 'review']);
  },
);

it('locks the other connections if the tag is set while the ensemble is down', async () => {
  const { server, addresses } = await startSpelled();
  const [first = '', , last = ''] = addresses;
  const desktop = await Desktop.start(SAVED);
  const names = [await desktop.add(first), await desktop.add(last)];
  await server.stop();
  await desktop.ask('/server/ensembles/edit', {
    ...formOf(first, { tag: 'PROD' }),
    name: names[0],
    keep: [],
  });
  expect(await modesOf(desktop, names)).toEqual(['locked', 'locked']);
  await desktop.restart(SAVED);
  expect(await modesOf(desktop, names)).toEqual(['locked', 'locked']);
  await server.start();
});

it('locks connections that an earlier release saved, and one of the command line', async () => {
  const [first = '', , last = ''] = (await startSpelled()).addresses;
  const desktop = await Desktop.start(SAVED);
  const names = [await desktop.add(first, { tag: 'production' }), await desktop.add(last)];
  await desktop.stop();
  const file = join(desktop.dataDir, SAVED_CONNECTIONS);
  const earlier = JSON.stringify(JSON.parse(await readFile(file, 'utf8')), (key, value) =>
    key === 'twins' ? undefined : value,
  );
  await writeFile(file, earlier);
  await desktop.restart(SAVED);
  expect(await modesOf(desktop, names)).toEqual(['locked', 'locked']);
  await writeFile(file, earlier);
  await desktop.restart({ connect: last, name: 'given' });
  expect(await modesOf(desktop, ['given'])).toEqual(['locked']);
});

it.each([
  ['', 'locked'],
  ['writes: { mode: review }', 'review'],
])('gives a saved connection the lock of a file with the tag PROD and %j', async (more, mode) => {
  const [first = '', , last = ''] = (await startSpelled()).addresses;
  const file = join(await temporaryFolder(), 'prod.yaml');
  await writeFile(file, `name: prod\ntag: prd\nconnect: ${first}\n${more}`);
  const desktop = await Desktop.start({ connectConfig: { file, ensemble: null } });
  expect(await modesOf(desktop, ['prod', await desktop.add(last)])).toEqual([mode, mode]);
});

it('saves no password without its user', async () => {
  const { address } = await startStandalone('app');
  const desktop = await Desktop.start(SAVED);
  for (const fields of [{ login: ':app:secret' }, { sasl: { username: '', password: 'secret' } }])
    expect((await desktop.send('/server/ensembles/add', formOf(address, fields))).status).toBe(400);
  for (const options of [{ adminPort: 0 }, { adminPort: 0, proxy: `socks5://${address}` }]) {
    const form = formOf(address, { proxyPassword: 'secret', options });
    const { refusal } = await desktop.ask<AddEnsembleResult>('/server/ensembles/add', form);
    expect(refusal).toMatchObject({ mistake: 'proxyUser' });
  }
  expect(await desktop.saved()).toEqual([]);
});
