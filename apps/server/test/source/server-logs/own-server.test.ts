import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { describe, expect, it, onTestFinished } from 'vitest';
import { freePort } from '../../../../../e2e/harness/free-port.ts';
import { RawClient } from '../../../../../packages/host/test/server/raw-client.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';

const client = '127.0.0.1';
let log: string;

/** Starts a server that logs into `log`, and returns its port. */
async function start(keys: Record<string, string> = {}): Promise<number> {
  const dataDir = mkdtempSync(join(tmpdir(), 'own-log-'));
  writeFileSync(join(dataDir, 'myid'), '1');
  log = '';
  const logger = lineLogger((line) => {
    log += line;
  });
  const config = zooConfigFrom({ dataDir, clientPort: '0', clientPortAddress: client, ...keys });
  const server = await startServer(config, { logger });
  onTestFinished(async () => {
    await server.stop();
    rmSync(dataDir, { recursive: true });
  });
  return server.clientPort!;
}

async function expectOnce(words: string, event: { kind: string } & Record<string, unknown>): Promise<void> {
  const found = () => readLogText(log)[0]?.problems.filter((each) => each.event.kind === event.kind);
  await expect.poll(found).toMatchObject([{ event, count: 1 }]);
  expect(log).toContain(words);
}

describe("a search for Apache's words and the log reader both find in our server's log", () => {
  it.each(['has died', 'is silent'])('the expired session of a client that %s', async (fate) => {
    const raw = await RawClient.dial(await start({ tickTime: '50' }));
    await raw.open(500);
    if (fate === 'has died') raw.close();
    await expectOnce('Expiring session 0x', {
      kind: 'session-expired',
      timeoutMs: 500,
      ...(fate === 'is silent' && { client }),
    });
  });

  it('a request that is too long', async () => {
    (await RawClient.dial(await start({ 'jute.maxbuffer': '2048' }))).frame(Buffer.alloc(3000));
    await expectOnce('Len error', { kind: 'oversized-request', client, bytes: 3000 });
  });

  it('a client that has seen newer data', async () => {
    const greeting = Buffer.alloc(28);
    greeting.writeBigInt64BE(7n, 4);
    (await RawClient.dial(await start())).frame(greeting);
    await expectOnce('Refusing session', { kind: 'later-zxid', client, seen: '0x7', last: '0x0' });
  });

  it('too many connections', async () => {
    const port = await start({ maxClientCnxns: '1' });
    await Promise.all([RawClient.dial(port), RawClient.dial(port)]);
    await expectOnce('Too many connections from', { kind: 'too-many-connections', client, limit: 1 });
  });

  it('a write above a soft quota, and a refused login', async () => {
    const zk = new ZooKeeper(`${client}:${await start()}`);
    onTestFinished(() => zk.close());
    for (const path of ['/app', '/zookeeper/quota/app']) await zk.create(path);
    await zk.create('/zookeeper/quota/app/zookeeper_limits', 'count=2,bytes=-1');
    for (const path of ['/zookeeper/quota/app/zookeeper_stats', '/app/a', '/app/b']) await zk.create(path);
    await expectOnce('Quota exceeded: /app count=3 limit=2', { kind: 'quota-exceeded', path: '/app' });
    await expect(zk.addAuth('unknown', 'x')).rejects.toThrow();
    await expectOnce('Authentication failed', { kind: 'login-failed' });
  });

  it('a member that is down', async () => {
    const line = async () => `${client}:${await freePort()}:${await freePort()}`;
    await start({ initLimit: '5', syncLimit: '5', 'server.1': await line(), 'server.2': await line() });
    await expectOnce('Cannot open channel to 2', { kind: 'peer-unreachable', peerId: 2, cause: 'refused' });
  });
});
