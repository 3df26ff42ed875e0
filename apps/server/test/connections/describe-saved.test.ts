import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { describeSaved } from '../../src/connections/describe-saved.ts';
import { declaredEnsemble } from '../../src/source/connection/connected-ensemble.ts';
import { checkServer } from '../../src/source/connection/server-check.ts';

let server: Server;
afterEach(() => void server.close());

/** Opens clients for two names of one stand-in, with a resolver and a list of own ports that the test can change. */
async function open() {
  const seen = { connections: 0 };
  server = createServer((socket) => {
    seen.connections += 1;
    socket.on('error', () => undefined).once('data', () => socket.end('imok'));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const known = new Set(['zk1.test']);
  const ownPorts: number[] = [];
  const resolve = async (host: string) => (known.has(host) ? [{ address: '127.0.0.1', family: 4 }] : []);
  const stored = {
    title: '',
    tag: null,
    connect: `zk1.test:${port},zk2.test:${port}`,
    login: null,
    tls: null,
  };
  const description = await describeSaved(stored, ownPorts, resolve);
  if (description === null) throw new Error('all addresses are forbidden');
  const { clients } = await declaredEnsemble(description);
  const ask = async (host: string) => (await clients.ask({ host, port }, 'ruok')).outcome;
  return { seen, port, known, ownPorts, clients, ask };
}

describe('clients of an ensemble that was added on the page', () => {
  it('resolve a name again for each connection, also one that had no address at first', async () => {
    const { known, clients, ask } = await open();
    expect(clients.servers.map(({ host }) => host)).toEqual(['zk1.test', 'zk2.test']);
    expect([await ask('zk1.test'), await ask('zk2.test')]).toEqual(['text', 'unreachable']);
    known.clear();
    known.add('zk2.test');
    expect(await ask('zk2.test')).toBe('text');
    // Only the status poll goes on with the last good address.
    await expect(clients.resolver.forSessions('zk1.test')).rejects.toMatchObject({ code: 'ENOTFOUND' });
  });

  it('do not connect once a name leads to a forbidden address', async () => {
    const { seen, port, ownPorts, clients, ask } = await open();
    ownPorts.push(port);
    expect(await ask('zk1.test')).toBe('unreachable');
    expect(await checkServer(clients, { host: 'zk1.test', port }, true)).toMatchObject([
      { step: 'resolve', ok: false },
    ]);
    const client = clients.openAt(`zk1.test:${port}`);
    const cause = new Promise((failed) =>
      client.subscribe((state) => state.name === 'connecting' && state.cause !== null && failed(state.cause)),
    );
    client.connect().catch(() => undefined);
    expect(await cause).toContain('unknown host name');
    await client.close();
    expect(seen.connections).toBe(0);
  });
});
