import { OpCode } from '@vivarium/jute';
import { afterEach, describe, expect, it } from 'vitest';
import { TreeCache, ZooKeeper, ZooKeeperError } from '../src/index.ts';
import { startOlderServer } from './older-server.ts';
import type { ScriptedServer } from './scripted-server.ts';

const BLOCKED = 'srvr is not executed because it is not in the whitelist.\n';

const open: (() => Promise<unknown>)[] = [];

afterEach(async () => {
  for (const close of open.splice(0).reverse()) await close();
});

async function pair(options: { silent?: boolean; srvr?: string } = {}) {
  const server = await startOlderServer(options);
  if (options.srvr !== undefined) server.srvr = options.srvr;
  open.push(() => server.stop());
  return { server, client: clientOf(server) };
}

function clientOf(server: ScriptedServer): ZooKeeper {
  const client = new ZooKeeper(server.address, { random: () => 0.5 });
  open.push(() => client.close({ deadlineMs: 100 }));
  return client;
}

const codeOf = (request: Promise<unknown>): Promise<string> =>
  request.then(
    () => 'ok',
    (error: unknown) => (error instanceof ZooKeeperError ? error.codeName : String(error)),
  );

describe('a server of 3.4', () => {
  it('receives only operations that it supports, on one connection', async () => {
    const { server, client } = await pair();
    const created = await client.create('/a', 'x');
    expect(created).toMatchObject({ path: '/a', stat: { version: 0 } });
    expect(await client.createNode('/b')).toBe('/b');
    expect(await codeOf(client.whoAmI())).toBe('UNIMPLEMENTED');
    expect(await codeOf(client.addWatch('/', 'persistent'))).toBe('UNIMPLEMENTED');
    expect(await codeOf(client.createNode('/c', null, { mode: 'container' }))).toBe('UNIMPLEMENTED');
    expect(await codeOf(client.getData('/a'))).toBe('ok');
    expect(server.ops).toEqual([OpCode.create, OpCode.exists, OpCode.create, OpCode.getData]);
    expect(server.connections).toHaveLength(1);
  });

  it('is asked for its version once for all clients, and only if a client needs a newer operation', async () => {
    const { server, client } = await pair();
    await client.createNode('/a');
    await client.getChildren('/');
    expect(server.versionQuestions).toBe(0);
    const others = [client, clientOf(server), clientOf(server)];
    await Promise.all(others.map((each) => codeOf(each.whoAmI())));
    expect(server.versionQuestions).toBe(1);
  });

  it('is named in the error of an unsupported operation, with its version and the required one', async () => {
    const { server, client } = await pair();
    await expect(client.whoAmI()).rejects.toThrow(
      `${server.address} does not know whoAmI. That needs ZooKeeper 3.7 or later, and it runs 3.4.14.`,
    );
  });

  it('supports a tree cache with one-shot watches', async () => {
    const { server, client } = await pair();
    const cache = new TreeCache(client, '/a');
    await cache.ready();
    expect(cache.watching).toBe('one-shot');
    await cache.close();
    expect(server.connections).toHaveLength(1);
  });
});

it('a tree cache continues with one-shot watches when its session moves to an older server', async () => {
  const newer = await startOlderServer();
  newer.srvr = 'Zookeeper version: 3.6.4-x\n';
  const script = newer.script;
  newer.script = (heard) => {
    if (heard.op === OpCode.addWatch) heard.connection.reply(heard.xid, (out) => out.i32(0));
    else script(heard);
  };
  open.push(() => newer.stop());
  const { server: older } = await pair();
  const client = new ZooKeeper(`${newer.address},${older.address}`, { random: () => 0.999 });
  open.push(() => client.close({ deadlineMs: 100 }));
  const cache = new TreeCache(client, '/a');
  open.push(() => cache.close());
  await cache.ready();
  expect(cache.watching).toBe('recursive');
  const again = new Promise<void>((resolve) => {
    cache.subscribe(({ type }) => type === 'current' && resolve());
  });
  await newer.stop();
  await again;
  expect([cache.watching, cache.current]).toEqual(['one-shot', true]);
  expect(older.ops).not.toContain(OpCode.setWatches2);
});

describe('an old server that does not report its version', () => {
  for (const silent of [false, true]) {
    const how = silent ? 'by closing the connection' : 'in words';
    it(`receives an unsupported operation only once when it refuses ${how}`, async () => {
      const { server, client } = await pair({ silent, srvr: BLOCKED });
      expect(await codeOf(client.whoAmI())).toBe(silent ? 'CONNECTIONLOSS' : 'UNIMPLEMENTED');
      for (let i = 0; i < 50; i++) expect(await codeOf(client.whoAmI())).toBe('UNIMPLEMENTED');
      expect(await codeOf(clientOf(server).whoAmI())).toBe('UNIMPLEMENTED');
      expect(server.ops.filter((op) => op === OpCode.whoAmI)).toHaveLength(1);
    });
  }

  it('never receives a create operation that it may not support', async () => {
    const { server, client } = await pair({ srvr: BLOCKED });
    await client.create('/a', 'x');
    await client.create('/b', 'x');
    expect(server.ops).toEqual([OpCode.create, OpCode.exists, OpCode.create, OpCode.exists]);
    expect(server.connections).toHaveLength(1);
  });
});

it('connects less and less often to a server that closes every connection after its first answer', async () => {
  const { server, client } = await pair();
  const answer = server.script;
  server.script = (heard) => {
    answer(heard);
    heard.connection.socket.end();
  };
  const endMs = performance.now() + 1_500;
  while (performance.now() < endMs) await codeOf(client.getData('/a', { deadlineMs: 1_500 }));
  // The reconnect delays are 75, 150, 300, 600 ms and so on. Without them there would be thousands of connections.
  expect(server.connections.length).toBeLessThan(10);
});
