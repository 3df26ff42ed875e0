import { ZooKeeper } from '@vivarium/client';
import type { Fault, UndoResult, UndoView } from '@vivarium/contract';
import { OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WRITES_AT_ONCE } from '../../../src/writes/execution/job-writes.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { beforeNth, type OnRequest } from '../../slow-link.ts';
import { entriesOf, OPEN, readTree } from '../plans/trees.ts';

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;
let onRequest: OnRequest = async () => undefined;

beforeAll(async () => {
  page = await startTestDashboard({ onRequest: (request) => onRequest(request) });
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await page.close();
});

async function grow(top: string, branches: number, leaves: number): Promise<void> {
  await other.create(top, 'top');
  for (let branch = 0; branch < branches; branch += 1) {
    await other.create(`${top}/b${branch}`, `branch ${branch}`);
    await Promise.all(
      Array.from({ length: leaves }, (_, leaf) => other.create(`${top}/b${branch}/n${leaf}`, `leaf ${leaf}`)),
    );
  }
}

const plan = (path: string) => asker.run('/api/bulk/delete-plan', { path });

describe('recursive delete', () => {
  it('deletes exactly the counted nodes, no siblings with similar names, and can be undone', async () => {
    await grow('/gone', 3, 4);
    await other.create('/gone2', 'stays');
    const counted = await plan('/gone');
    expect([counted.state, counted.total, countOf(counted, 'persistent')]).toEqual(['done', 16, 16]);
    expect(countOf(counted, 'undoable')).toBe(1);
    expect(countOf(counted, 'watches')).toBe(0);
    expect((await asker.items(counted.id)).map(({ path }) => path)).toContain('/gone/b2/n3');
    const { digest } = counted;
    const deleted = await asker.run('/api/bulk/delete', { plan: counted.id, digest });
    expect([deleted.state, countOf(deleted, 'deleted'), countOf(deleted, 'failed')]).toEqual(['done', 16, 0]);
    expect(await other.exists('/gone')).toBeNull();
    expect(await other.exists('/gone2')).not.toBeNull();

    const undo = deleted.undo?.id ?? '';
    const shown = (await asker.get(`/api/undo?id=${undo}`)).json<UndoView>();
    expect([shown.writes, shown.steps[0]]).toEqual([
      16,
      { op: 'create', path: '/gone', expectsVersion: null },
    ]);
    const { job } = (await asker.post('/api/undo', { id: undo })).json<UndoResult>();
    const undone = await asker.until(job ?? '');
    expect([undone.state, countOf(undone, 'undone'), countOf(undone, 'failed')]).toEqual(['done', 16, 0]);
    expect(Buffer.from((await other.getData('/gone/b2/n3')).data ?? []).toString()).toBe('leaf 3');
    expect((await asker.post('/api/undo', { id: undo })).json<Fault>().code).toBe('NOT_UNDOABLE');

    // Undoing the undo deletes the subtree again. That step can be undone as well.
    const redo = await asker.post('/api/undo', { id: undone.undo?.id });
    const redone = await asker.until(redo.json<UndoResult>().job ?? '');
    expect([redone.state, countOf(redone, 'undone'), countOf(redone, 'failed')]).toEqual(['done', 16, 0]);
    expect(await other.exists('/gone')).toBeNull();
    const back = await asker.post('/api/undo', { id: redone.undo?.id });
    await asker.until(back.json<UndoResult>().job ?? '');
    expect(Buffer.from((await other.getData('/gone/b2/n3')).data ?? []).toString()).toBe('leaf 3');
  });

  it.each([
    ['before the job reads it', 64, OpCode.sync],
    ['just before its own delete', 2, OpCode.delete],
  ])('can be undone if the server removes an emptied container %s', async (_, leaves, op) => {
    const top = `/reaped${leaves}`;
    const box = `${top}/box`;
    await other.create(top);
    await other.create(box, 'box', { mode: 'container', acl: entriesOf(`${OPEN},ip:10.0.0.1:r`) });
    await Promise.all(Array.from({ length: leaves }, (_, index) => other.create(`${box}/n${index}`, 'leaf')));
    const before = await readTree(other, top);
    const { id, digest } = await plan(top);
    onRequest = beforeNth(OpCode.delete, leaves, async () => {
      onRequest = beforeNth(op, 1, async () => {
        await expect.poll(() => other.getAllChildrenNumber(box), { timeout: 60_000 }).toBe(0);
        await other.delete(box);
      });
    });
    const job = await asker.run('/api/bulk/delete', { plan: id, digest, typedName: top.slice(1) });
    expect([job.fault, countOf(job, 'gone')]).toEqual([null, 1]);
    const undo = (await asker.post('/api/undo', { id: job.id })).json<UndoResult>();
    expect((await asker.until(undo.job ?? '')).fault).toBeNull();
    expect(await readTree(other, top)).toEqual(before);
  });

  it('requires the typed name above 20 nodes, and a confirmation for ephemeral nodes', async () => {
    await grow('/typed', 2, 10);
    await other.create('/typed/b0/mine', '', { mode: 'ephemeral' });
    const counted = await plan('/typed');
    expect([countOf(counted, 'ephemeral'), countOf(counted, 'owners')]).toEqual([1, 1]);
    const mine = (await asker.items(counted.id)).find(({ what }) => what === 'ephemeral');
    expect(mine).toMatchObject({ path: '/typed/b0/mine', detail: expect.stringMatching(/^s-[0-9a-f]{8}$/) });
    const body = { plan: counted.id, digest: counted.digest };
    const unnamed = await asker.post('/api/bulk/delete', body);
    expect([unnamed.status, unnamed.json<Fault>().code, unnamed.json<Fault>().about]).toEqual([
      428,
      'WRONG_NAME',
      'typed',
    ]);
    const mistyped = await asker.post('/api/bulk/delete', { ...body, typedName: 'type' });
    expect(mistyped.json<Fault>().code).toBe('WRONG_NAME');
    const named = await asker.post('/api/bulk/delete', { ...body, typedName: 'typed' });
    expect(named.json<Fault>().code).toBe('EPHEMERALS_INSIDE');
    const deleted = await asker.run('/api/bulk/delete', { ...body, typedName: 'typed', ephemeralsToo: true });
    expect([deleted.state, countOf(deleted, 'deleted')]).toEqual(['done', 24]);
    // Deleted ephemeral nodes cannot be restored, so the undo does not count them.
    expect(deleted.undo?.writes).toBe(23);
  });

  it('deletes nothing if the subtree has changed since it was counted', async () => {
    await grow('/moving', 1, 2);
    const counted = await plan('/moving');
    await other.create('/moving/late');
    const body = { plan: counted.id, digest: counted.digest };
    const job = await asker.run('/api/bulk/delete', body);
    expect([job.state, job.fault?.code, countOf(job, 'deleted')]).toEqual(['failed', 'SUBTREE_CHANGED', 0]);
    expect(await other.exists('/moving/b0/n1')).not.toBeNull();
    const wrong = await asker.post('/api/bulk/delete', { ...body, digest: '0'.repeat(64) });
    expect(wrong.json<Fault>().code).toBe('SUBTREE_CHANGED');
  });

  it('counts the untouched ancestors of changed znodes as kept parents', async () => {
    await grow('/busy', 3, 2);
    const counted = await plan('/busy');
    onRequest = beforeNth(OpCode.delete, 1, async () => {
      await other.setData('/busy/b0/n0', 'new');
      await other.create('/busy/b1/late');
    });
    const job = await asker.run('/api/bulk/delete', {
      plan: counted.id,
      digest: counted.digest,
      typedName: 'busy',
    });
    expect(job.fault?.code).toBe('PARTLY_DONE');
    expect(Object.fromEntries(job.counts)).toEqual({
      deleted: 6,
      gone: 0,
      failed: 2,
      changedSince: 2,
      keptParents: 2,
    });
    expect(await other.getAllChildrenNumber('/busy')).toBe(4);
  });

  it('stops when it is cancelled, and can be undone as far as it went', async () => {
    await grow('/half', 2, WRITES_AT_ONCE);
    const counted = await plan('/half');
    const body = { plan: counted.id, digest: counted.digest, typedName: 'half' };
    const started = asker.start('/api/bulk/delete', body);
    const cancel = async () => asker.post('/api/jobs/cancel', { id: (await started).id });
    onRequest = beforeNth(OpCode.delete, WRITES_AT_ONCE + 10, cancel);
    const job = await asker.until((await started).id);
    expect(job.state).toBe('cancelled');
    const deleted = countOf(job, 'deleted');
    expect(await other.getAllChildrenNumber('/half')).toBe((counted.total ?? 0) - 1 - deleted);
    expect(job.undo?.writes).toBe(deleted);
  });

  it('is refused below a protected prefix until the prefix is typed', async () => {
    await grow('/keep', 1, 1);
    await asker.post('/api/guard', { action: 'protect', prefixes: ['/keep'] });
    const counted = await plan('/keep');
    const body = { plan: counted.id, digest: counted.digest };
    const refused = await asker.post('/api/bulk/delete', body);
    expect([refused.status, refused.json<Fault>().code, refused.json<Fault>().about]).toEqual([
      428,
      'PROTECTED',
      '/keep',
    ]);
    const job = await asker.run('/api/bulk/delete', { ...body, guard: { confirm: '/keep' } });
    expect([job.state, countOf(job, 'deleted')]).toEqual(['done', 3]);
  });
});
