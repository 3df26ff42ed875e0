import { Transaction, ZooKeeper } from '@vivarium/client';
import type { JobView, UndoResult, UploadResult } from '@vivarium/contract';
import { nameOf, OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { beforeNth, type OnRequest } from '../../slow-link.ts';
import { disk } from './failing-disk.ts';
import { Rival } from './rival.ts';
import { exportOf, OPEN, plant, RESTRICTED, readTree, type Tree } from './trees.ts';

/** A job sends 256 writes singly, and the others in two batches of multis. */
const CHILDREN = 460;
const SOURCE = '/source';

let dashboard: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;
let onRequest: OnRequest | null = null;
let runs = 0;
let top: string;

const child = (at: number, parent = top): string => `${parent}/n${String(at).padStart(3, '0')}`;

function treeAt(parent: string): Tree {
  const paths = [parent, ...Array.from({ length: CHILDREN }, (_, index) => child(index, parent))];
  return Object.fromEntries(paths.map((path, index) => [path, { data: `${index}`.padEnd(100), acl: OPEN }]));
}

beforeAll(() => disk.install());
beforeAll(async () => {
  dashboard = await startTestDashboard({
    log: () => undefined,
    onRequest: async (request) => onRequest?.(request),
  });
  asker = await Asker.enter(dashboard);
  zk = new ZooKeeper(dashboard.member);
  await plant(zk, treeAt(SOURCE));
});
beforeEach(() => {
  runs += 1;
  top = `/run${runs}`;
  onRequest = null;
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
});

const copy = (): Promise<JobView> => asker.run('/api/bulk/copy', { kind: 'copy', path: SOURCE, target: top });

async function plantAndDelete(): Promise<JobView> {
  await plant(zk, treeAt(top));
  const { id: plan, digest } = await asker.run('/api/bulk/delete-plan', { path: top });
  return asker.run('/api/bulk/delete', { plan, digest, typedName: nameOf(top) });
}

async function undo({ id }: JobView): Promise<Tree> {
  await asker.until(String((await asker.post('/api/undo', { id })).json<UndoResult>().job));
  return readTree(zk, top);
}

/** Makes the next multi answer as an older server does, after `meanwhile` has ended. */
function answerWithoutStats(meanwhile: () => Promise<void>): void {
  const { commit } = Transaction.prototype;
  const spy = vi.spyOn(Transaction.prototype, 'commit').mockImplementationOnce(async function (
    this: Transaction,
  ) {
    const results = await commit.call(this);
    await meanwhile();
    return results.map((result) => (result.type === 'created' ? { ...result, stat: null } : result));
  });
  onTestFinished(() => spy.mockRestore());
}

describe('a delete in multis', () => {
  it('leaves exactly the znodes that a second client has written, and its undo brings back the others', async () => {
    const rival = new Rival(zk);
    onRequest = beforeNth(OpCode.multi, 1, async () => {
      await rival.write('set', child(150), true);
      await rival.write('child', child(140), true);
      await rival.write('acl', child(30), false);
      // The three syncs precede the check of the rolled back writes, the read of the next batch, and its last check.
      onRequest = beforeNth(OpCode.sync, 3, async () => {
        await rival.write('replace', child(20), false);
        await rival.write('acl', child(10), false);
      });
    });
    const job = await plantAndDelete();
    const left = await readTree(zk, top);
    expect(Object.keys(left).sort()).toEqual([top, child(140), ...rival.touched].sort());
    expect([countOf(job, 'deleted'), job.undo?.writes]).toEqual([CHILDREN - 5, CHILDREN - 5]);
    expect(await undo(job)).toEqual({ ...treeAt(top), ...left });
  });

  it('stops when the disk fills up, and can be undone', async () => {
    const ended = plantAndDelete();
    onRequest = beforeNth(OpCode.multi, 1, async () => {
      void disk.during({ after: 0, code: 'ENOSPC', lasts: true }, () => ended);
    });
    const job = await ended;
    expect([job.state, job.fault?.code]).toEqual(['failed', 'DISK_FULL']);
    expect(await undo(job)).toEqual(treeAt(top));
  });
});

it('undoes a resumed move if the server removes a container that the first run has emptied', async () => {
  await zk.create(top, 'box', { mode: 'container' });
  await Promise.all(Array.from({ length: 64 }, (_, index) => zk.create(child(index), 'leaf')));
  const before = await readTree(zk, top);
  const started = asker.start('/api/bulk/copy', { kind: 'move', path: top, target: `${top}-moved` });
  onRequest = beforeNth(OpCode.delete, 64, async () =>
    asker.post('/api/jobs/cancel', { id: (await started).id }),
  );
  const { id } = await asker.until((await started).id);
  expect((await zk.getChildren(top)).children).toEqual([]);
  onRequest = beforeNth(OpCode.delete, 1, () => zk.delete(top));
  expect((await asker.post('/api/jobs/resume', { id })).status).toBe(200);
  expect(await undo(await asker.until(id))).toEqual(before);
});

describe('a copy in multis', () => {
  it('goes on beside a znode that a second client creates at the last moment', async () => {
    onRequest = beforeNth(OpCode.multi, 1, () => zk.create(child(300), 'rival'));
    const job = await copy();
    expect([countOf(job, 'copied'), countOf(job, 'failed')]).toEqual([CHILDREN, 1]);
    expect(await readTree(zk, top)).toEqual({ ...treeAt(top), [child(300)]: { data: 'rival', acl: OPEN } });
  });

  it('counts all that it has written if it is cancelled while a multi is refused', async () => {
    const started = asker.start('/api/bulk/copy', { kind: 'copy', path: SOURCE, target: top });
    onRequest = beforeNth(OpCode.multi, 1, async () => {
      await zk.create(child(300), 'rival');
      await asker.post('/api/jobs/cancel', { id: (await started).id });
    });
    const job = await asker.until((await started).id);
    const written = Object.keys(await readTree(zk, top)).length - 1;
    expect([job.state, countOf(job, 'copied')]).toEqual(['cancelled', written]);
  });

  it("continues after a lost connection, and does not take a second client's equal znode for its own", async () => {
    const cut = vi.fn(() => Promise.reject(new Error('cut')));
    onRequest = beforeNth(OpCode.create2, 100, async () => {
      await zk.create(child(380), treeAt(top)[child(380)]?.data);
      onRequest = beforeNth(OpCode.multi, 2, cut);
    });
    const job = await copy();
    expect([cut.mock.calls.length, job.fault, job.undo?.writes]).toEqual([1, null, CHILDREN]);
    expect(await readTree(zk, top)).toEqual(treeAt(top));
    expect(Object.keys(await undo(job))).toEqual([top, child(380)]);
  });

  it('can be undone if the server returns no stats, except for a znode that was replaced at once', async () => {
    answerWithoutStats(() => new Rival(zk).write('replace', child(255), false));
    expect(Object.keys(await undo(await copy()))).toEqual([top, child(255)]);
  });

  it('does not repeat an acknowledged create if the connection is lost before its stat is read', async () => {
    const cut = vi.fn(() => Promise.reject(new Error('cut')));
    answerWithoutStats(async () => {
      await zk.delete(child(255));
      onRequest = async (request) => {
        const isJobsRead = request.readInt32BE(4) === OpCode.multiRead && request.includes(child(255));
        if (isJobsRead && cut.mock.calls.length === 0) await cut();
      };
    });
    const job = await copy();
    expect([cut.mock.calls.length, job.fault, await zk.exists(child(255))]).toEqual([1, null, null]);
    await asker.until(String((await asker.post('/api/undo', { id: job.id })).json<UndoResult>().job));
    expect(await zk.exists(top)).toBeNull();
  });
});

it('counts the values that an import has written if it is cancelled before the ACLs of their batch', async () => {
  const treeOf = (data: string, acl: string): Tree => ({
    [top]: { data: '', acl: OPEN },
    [child(1)]: { data, acl: OPEN },
    [child(2)]: { data: '', acl },
    [child(3)]: { data, acl },
  });
  await plant(zk, treeOf('old', OPEN));
  const { upload } = (await asker.upload(exportOf(treeOf('new', RESTRICTED)))).json<UploadResult>();
  const plan = await asker.run('/api/transfer/import-plan', { upload, keepAcls: false });
  const started = asker.start('/api/transfer/import', { plan: plan.id, overwrite: true });
  onRequest = beforeNth(OpCode.setData, 1, async () =>
    asker.post('/api/jobs/cancel', { id: (await started).id }),
  );
  const job = await asker.until((await started).id);
  expect(await readTree(zk, top)).toEqual(treeOf('new', OPEN));
  expect([job.state, countOf(job, 'changed'), countOf(job, 'inDoubt')]).toEqual(['cancelled', 1, 1]);
});
