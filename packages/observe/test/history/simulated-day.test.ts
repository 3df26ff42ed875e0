import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { HOUR_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { TreeHistory } from '../../src/history/tree-history.ts';
import { TreeReplica } from '../../src/replica/tree-replica.ts';
import { IndexFeed } from '../../src/txn-index/index-feed.ts';
import { TxnIndex } from '../../src/txn-index/txn-index.ts';
import { Entries } from '../entries.ts';

/** By default the test simulates one hour. `npm run release-check` simulates whole days with other seeds. */
const { VIVARIUM_DAY_HOURS: hours = '1', VIVARIUM_DAY_SEED: seed = '1' } = process.env;
const HOURS = Number(hours);
/** Interval between writes. It matches the demo, where the clients and the dashboard make 18 writes per second. */
const WRITE_MS = 55;
const MIB = 1024 * 1024;
/** Size limit of the history. The test writes more than this, so old files must be deleted. */
const HISTORY_MAX = HOURS * 2 * MIB;
const SEGMENT = HISTORY_MAX / 8;
/** Size limit of the index. One index file holds 65,536 rows, about an hour of writes. */
const INDEX_MAX = Math.max(4, HOURS / 2) * MIB;
const GROWTH_MAX = 24 * MIB;

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'vivarium-day-'));
});
afterEach(async () => {
  await rm(directory, { recursive: true });
});

/** Returns a seeded random generator of integers in [0, below). */
function randomFrom(start: number): (below: number) => number {
  let state = start;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** Yields writes like the demo's: a queue, locks, group membership, configurations and a periodic test write. */
function* demoWrites(entries: Entries): Generator<ReturnType<Entries['create']>, never> {
  const random = randomFrom(Number(seed));
  const versions = new Map<string, number>();
  const set = (path: string, bytes: number) => {
    const version = (versions.get(path) ?? 0) + 1;
    versions.set(path, version);
    return entries.set(path, 'x'.repeat(bytes), version);
  };
  for (const path of ['/demo', '/demo/queue', '/demo/locks', '/demo/group', '/demo/config', '/canary'])
    yield entries.create(path);
  for (let n = 0; n < 200; n++) yield entries.create(`/demo/config/c${n}`, 'x'.repeat(100 + random(900)));
  for (let job = 0; ; job++) {
    const name = String(job).padStart(10, '0');
    yield entries.create(`/demo/queue/qn-${name}`, `mail ${job}`);
    yield entries.create(`/demo/locks/_c_${random(2 ** 32)}-lock-${name}`, 'worker', undefined, true);
    yield set(`/demo/config/c${random(200)}`, 100 + random(900));
    yield set('/canary', 65);
    yield entries.delete(`/demo/queue/qn-${name}`);
    if (random(100) > 0) continue;
    // The end of a session deletes its locks.
    yield entries.closeSession();
    yield entries.openSession(30_000);
  }
}

/** Returns the bytes in use after a garbage collection, including memory outside the heap. */
function memoryUsed(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

async function bytesIn(folder: string): Promise<number> {
  const sizes = (await readdir(folder)).map(async (name) => (await stat(join(folder, name))).size);
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}

it(`keeps disk and memory within their limits for ${HOURS} simulated hours of the demo`, async () => {
  const startMs = Date.now();
  let nowMs = startMs;
  const wallMs = () => nowMs;
  const onFault = (cause: unknown) => expect.fail(JSON.stringify(cause));
  const history = await TreeHistory.open({
    directory: join(directory, 'history'),
    hashSeed: 1,
    wallMs,
    bytesMax: HISTORY_MAX,
    segmentBytes: SEGMENT,
    onFault,
  });
  const index = await TxnIndex.open({
    directory: join(directory, 'index'),
    wallMs,
    bytesMax: INDEX_MAX,
    onFault,
  });
  const replica = new TreeReplica(history.recovered);
  const feed = new IndexFeed(index, { tree: () => replica.tree, maySee: () => true });
  replica.subscribe(feed);
  await feed.catchUp(history);
  const writes = demoWrites(new Entries(1, wallMs));
  let zxid = 0 as Zxid;
  let early = 0;
  let writtenBytes = 0;
  for (let n = 0; nowMs < startMs + HOURS * HOUR_MS; n++) {
    const { value } = writes.next();
    zxid = value.zxid;
    writtenBytes += value.entry.length;
    replica.apply(zxid, value.entry);
    history.append(zxid, value.entry, { tree: replica.tree, sessions: replica.sessions });
    nowMs += WRITE_MS;
    // Wait for the history to flush to disk, as it would between writes that arrive in real time.
    if (n % 1_000 === 0) await history.timeOfTxn(ZERO_ZXID);
    if (early === 0 && nowMs > startMs + (HOURS * HOUR_MS) / 4) early = memoryUsed();
  }
  expect((await history.stateAt(zxid))?.zxid).toBe(zxid);
  expect(memoryUsed() - early).toBeLessThan(GROWTH_MAX);
  await history.close();
  await index.close();
  expect(writtenBytes).toBeGreaterThan(HISTORY_MAX);
  // Until the next purge, the history may exceed its limit by the newest log and its snapshot.
  expect(await history.bytes()).toBeLessThan(HISTORY_MAX + 3 * SEGMENT);
  expect(await bytesIn(join(directory, 'index'))).toBeLessThan(INDEX_MAX + 2 * MIB);
  expect(index.lastZxid).toBe(zxid);
}, 600_000);
