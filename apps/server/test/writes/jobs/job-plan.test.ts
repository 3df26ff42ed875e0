import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, recoverDirectory, startServer, zooConfigFrom } from '@vivarium/host';
import { ReplicaReader, TreeReplica } from '@vivarium/observe';
import { expect, it, onTestFinished } from 'vitest';
import { Job } from '../../../src/writes/jobs/job.ts';
import { effectOf } from '../../../src/writes/jobs/works/job-plan.ts';
import type { Tools } from '../../../src/writes/jobs/works/tools.ts';

/** Lets a member in `dataDir` take some writes, and returns a copy of its tree afterwards. */
async function treeAfter(dataDir: string, write: (zk: ZooKeeper) => Promise<void>): Promise<ReplicaReader> {
  const config = zooConfigFrom({ dataDir, clientPortAddress: '127.0.0.1', clientPort: '0' });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  const zk = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
  await zk.connect();
  await write(zk);
  await zk.close();
  await server.stop();
  const directory = join(dataDir, 'version-2');
  const folders = { snapshotDirectory: directory, logDirectory: directory };
  const state = await recoverDirectory(folders, { trustEmptySnapshot: false });
  return new ReplicaReader(new TreeReplica(state), () => []);
}

it('gives the time and the counts of a restore that waits for approval', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-plan-'));
  onTestFinished(() => rm(dataDir, { recursive: true }));
  const then = await treeAfter(dataDir, async (zk) => {
    for (const path of ['/app', '/app/gone', '/app/lost', '/app/changed']) await zk.create(path, 'old');
  });
  const now = await treeAfter(dataDir, async (zk) => {
    for (const path of ['/app/gone', '/app/lost']) await zk.delete(path);
    await zk.setData('/app/changed', 'new');
  });
  const tools = {
    client: () => ({
      sync: async () => undefined,
      exists: async () => ({ mzxid: 0, pzxid: 0 }),
      lastZxid: 0,
    }),
    replica: () => now,
    hides: () => false,
    pastAt: async () => ({ zxid: then.zxid, timeMs: 1_700_000_000_000, reader: then }),
  } as unknown as Tools;
  const body = { path: '/app', at: '0x5', below: true };
  const author = { who: 'ada', rights: [], from: '' };
  const spec = { kind: 'restore', path: '/app', target: null, query: body.at, body, author } as const;
  const effect = await effectOf(new Job('id', spec, Date.now, () => undefined), tools);
  expect(effect).toMatchObject({ nodes: 3, below: true, pastMs: 1_700_000_000_000 });
  expect(Object.fromEntries(effect.counts)).toMatchObject({ create: 2, change: 1, same: 1 });
});
