import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { zooConfigFrom } from '../../src/config/read-zoo-config.ts';
import { lineLogger } from '../../src/server/logger.ts';
import { startServer } from '../../src/server/start-server.ts';
import type { MemberThread } from '../../src/thread/member-thread.ts';
import { startMemberThread } from '../../src/thread/start-member-thread.ts';
import { RawClient } from '../server/raw-client.ts';

let folder: string;
const threads: MemberThread[] = [];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'thread-'));
});

afterEach(async () => {
  for (const thread of threads.splice(0)) await thread.kill();
  rmSync(folder, { recursive: true });
});

const config = () => zooConfigFrom({ dataDir: folder, clientPort: '0', clientPortAddress: '127.0.0.1' });
const logger = lineLogger(() => {});

async function start(): Promise<MemberThread> {
  const thread = await startMemberThread(config(), { logger });
  threads.push(thread);
  return thread;
}

async function connected(thread: MemberThread): Promise<RawClient> {
  const client = await RawClient.dial(thread.clientPort!);
  await client.open();
  return client;
}

it('a member in a thread serves clients and answers its owner', async () => {
  const thread = await start();
  const client = await connected(thread);
  expect(await client.create('/a', 'one')).toBe(0);
  expect(await thread.view()).toMatchObject({
    mode: 'standalone',
    serving: true,
    nodeCount: 6,
    connections: 1,
  });
  expect(await thread.connections()).toMatchObject([{ address: '127.0.0.1', session: { lastOp: 'CREA' } }]);
  expect(await thread.sessions()).toHaveLength(1);
  expect(await thread.fourLetterWord('srvr')).toContain('Node count: 6');
  client.close();
});

it('a member in a thread reports events', async () => {
  const thread = await start();
  const first = new Promise<string>((resolve) => {
    thread.subscribe((events) => resolve(events[0]!.type));
  });
  // Messages are handled in order, so the subscription is active when this call returns.
  await thread.view();
  const client = await connected(thread);
  expect(await first).toBe('connectionOpened');
  client.close();
});

it('a member whose thread was killed recovers all acknowledged writes', async () => {
  const thread = await start();
  const client = await connected(thread);
  expect(await client.create('/kept', 'value')).toBe(0);
  await thread.kill();
  expect(await client.next()).toBeNull();
  await expect(thread.view()).rejects.toThrow('the thread has ended');
  const again = await connected(await start());
  expect(await again.get('/kept')).toBe('value');
  again.close();
});

it('a member in a thread stops cleanly and unlocks its directory', async () => {
  await (await start()).stop();
  await (await startServer(config(), { logger })).stop();
});

it('a member in a thread reports why it cannot start', async () => {
  const other = await startServer(config(), { logger });
  try {
    await expect(start()).rejects.toThrow(/is in use by another running server/);
  } finally {
    await other.stop();
  }
});
