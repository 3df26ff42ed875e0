import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { JobView, UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { stateOf } from '../../../src/storage/state/ensemble-state.ts';
import { Asker, countOf } from '../../asker.ts';
import { type Serving, serve } from '../../serve.ts';
import { LaggingEnsemble } from './lagging-ensemble.ts';

const BEHIND = 1;
const AHEAD = 2;
let dataDir: string;
let ensemble: LaggingEnsemble;
let serving: Serving;
let asker: Asker;
let other: ZooKeeper;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-lagging-'));
  ensemble = await LaggingEnsemble.start(dataDir);
  const [behind, ahead] = [ensemble.port(BEHIND), ensemble.port(AHEAD)];
  serving = await serve({
    port: 0,
    dataDir,
    state: stateOf(dataDir, 'test'),
    watched: {
      members: [{ id: BEHIND, host: '127.0.0.1', port: behind, name: 'zk-1' }],
      label: 'test',
      embedded: false,
      canary: false,
      pollIntervalMs: 1_000,
    },
    log: (text) => process.stderr.write(`${text}\n`),
  });
  asker = await Asker.enter({ serving, base: `http://127.0.0.1:${serving.port}` });
  other = new ZooKeeper(`127.0.0.1:${ahead}`);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await serving.close();
  await ensemble.close();
  await rm(dataDir, { recursive: true });
});

/** Runs `write`, then starts a job before that write has reached the member that the dashboard is connected to. */
async function behind(write: () => Promise<unknown>, path: string, body: unknown): Promise<JobView> {
  const asked = ensemble.strait.hold();
  try {
    await write();
    const { id } = await asker.start(path, body);
    // If the job did not sync first, it would finish here with the lagging member's stale data.
    await Promise.race([asked, asker.until(id)]);
    ensemble.strait.open();
    return await asker.until(id);
  } finally {
    ensemble.strait.open();
  }
}

const guard = { reviewed: true };
const search = { in: ['name', 'data'], matchCase: false, as: 'text' };
it.each([
  ['an export', '/api/transfer/export', (path: string) => ({ path }), 'nodes'],
  ['a search', '/api/bulk/search', (under: string) => ({ ...search, under, query: 'e' }), 'looked'],
  ['a look at sizes', '/api/bulk/sizes', (under: string) => ({ under }), 'nodes'],
  ['the plan of a delete', '/api/bulk/delete-plan', (path: string) => ({ path }), 'persistent'],
  [
    'a list for a subtree',
    '/api/bulk/acl',
    (path: string) => ({
      path,
      acl: [{ scheme: 'world', id: 'anyone', perms: 15 }],
      guard: { ...guard, lockOut: true },
    }),
    'set',
  ],
  [
    'a copy',
    '/api/bulk/copy',
    (path: string) => ({ kind: 'copy', path, target: `${path}-copied`, guard }),
    'copied',
  ],
] as const)(
  '%s includes every write that was acknowledged before it started',
  async (_name, route, bodyOf, count) => {
    const top = `/of${route.replaceAll('/', '-')}`;
    await other.create(top);
    await asker.run('/api/bulk/sizes', { under: top });
    const job = await behind(() => other.create(`${top}/late`), route, bodyOf(top));
    expect([job.state, job.fault, countOf(job, count)]).toEqual(['done', null, 2]);
  },
);

it('an import compares with every write that was acknowledged before it started', async () => {
  await other.create('/file', 'first');
  const exported = await asker.run('/api/transfer/export', { path: '/file' });
  const { text } = await asker.get(`/api/jobs/file?id=${exported.id}`);
  const { upload } = (await asker.upload(text)).json<UploadResult>();
  const plan = await behind(() => other.setData('/file', 'second'), '/api/transfer/import-plan', { upload });
  expect([countOf(plan, 'change'), countOf(plan, 'same')]).toEqual([1, 0]);
});
