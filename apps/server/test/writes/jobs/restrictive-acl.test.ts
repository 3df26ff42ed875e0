import { ZooKeeper } from '@vivarium/client';
import type { Fault, JobView, UndoResult, UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

/** All permissions except `create`, so that nobody can add children. */
const NO_CREATE = [{ scheme: 'world', id: 'anyone', perms: 27 }];
const OPEN = [{ scheme: 'world', id: 'anyone', perms: 31 }];

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard();
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await page.close();
});

/** Creates a subtree in which two nodes have children but no longer allow new ones. */
async function grow(top: string): Promise<void> {
  for (const path of [top, `${top}/a`, `${top}/a/b`, `${top}/c`]) await other.create(path, `data of ${path}`);
  await other.setACL(`${top}/a`, NO_CREATE);
  await other.setACL(top, NO_CREATE);
}

/** Returns the ACL of `top` and of each descendant, keyed by the path relative to `top`. */
async function listed(top: string): Promise<Record<string, unknown>> {
  const found: Record<string, unknown> = {};
  const queue = (await other.exists(top)) === null ? [] : [top];
  for (const path of queue) {
    const { acl } = await other.getACL(path);
    found[path.slice(top.length)] = acl;
    for (const name of (await other.getChildren(path)).children) queue.push(`${path}/${name}`);
  }
  return found;
}

const WHOLE = { '': NO_CREATE, '/a': NO_CREATE, '/a/b': OPEN, '/c': OPEN };

async function deleteTree(path: string): Promise<JobView> {
  const { id, digest } = await asker.run('/api/bulk/delete-plan', { path });
  return asker.run('/api/bulk/delete', { plan: id, digest });
}

async function undo(id: string | undefined, guard: object = {}): Promise<JobView> {
  const { job } = (await asker.post('/api/undo', { id, guard })).json<UndoResult>();
  return asker.until(job ?? '');
}

describe('subtree whose ACLs forbid new children', () => {
  it('is restored completely when its deletion is undone', async () => {
    await grow('/h2p');
    const undone = await undo((await deleteTree('/h2p')).undo?.id);
    expect([undone.state, countOf(undone, 'undone'), countOf(undone, 'failed')]).toEqual(['done', 4, 0]);
    expect(await listed('/h2p')).toEqual(WHOLE);
  });

  it('is copied and moved completely, and the move can be undone', async () => {
    await grow('/from');
    const copy = await asker.run('/api/bulk/copy', { kind: 'copy', path: '/from', target: '/copy' });
    expect([copy.state, countOf(copy, 'copied'), countOf(copy, 'failed')]).toEqual(['done', 4, 0]);
    expect(await listed('/copy')).toEqual(WHOLE);
    const move = await asker.run('/api/bulk/copy', { kind: 'move', path: '/from', target: '/moved' });
    expect([move.state, countOf(move, 'copied'), countOf(move, 'deleted')]).toEqual(['done', 4, 4]);
    expect([await listed('/moved'), await listed('/from')]).toEqual([WHOLE, {}]);
    const back = await undo(move.undo?.id);
    expect([countOf(back, 'undone'), countOf(back, 'failed')]).toEqual([8, 0]);
    expect([await listed('/moved'), await listed('/from')]).toEqual([{}, WHOLE]);
  });

  it('is imported completely, also over existing nodes that allow children', async () => {
    await grow('/export');
    const { id } = await asker.run('/api/transfer/export', { path: '/export' });
    const { text } = await asker.get(`/api/jobs/file?id=${id}`);
    const { upload } = (await asker.upload(text)).json<UploadResult>();
    await other.create('/over');
    await other.create('/over/a');
    for (const target of ['/import', '/over']) {
      const plan = await asker.run('/api/transfer/import-plan', { upload, target, keepAcls: false });
      const job = await asker.run('/api/transfer/import', { plan: plan.id, overwrite: true });
      expect([job.state, countOf(job, 'failed')]).toEqual(['done', 0]);
      expect(await listed(target)).toEqual(WHOLE);
      const back = await undo(job.undo?.id);
      expect([back.state, countOf(back, 'failed')]).toEqual(['done', 0]);
    }
    expect([await listed('/import'), await listed('/over')]).toEqual([{}, { '': OPEN, '/a': OPEN }]);
  });

  it('keeps its undo until every step has succeeded', async () => {
    await grow('/part');
    const { undo: offer } = await deleteTree('/part');
    await asker.post('/api/guard', { action: 'protect', prefixes: ['/part/a/b'] });
    const part = await undo(offer?.id);
    expect([countOf(part, 'undone'), countOf(part, 'failed')]).toEqual([3, 1]);
    expect(await asker.items(part.id)).toMatchObject([{ path: '/part/a/b', detail: 'PROTECTED' }]);
    const rest = await undo(offer?.id, { confirm: '/part/a/b' });
    expect([countOf(rest, 'undone'), countOf(rest, 'failed')]).toEqual([1, 0]);
    expect(await listed('/part')).toEqual(WHOLE);
    const again = await asker.post('/api/undo', { id: offer?.id });
    expect(again.json<Fault>().code).toBe('NOT_UNDOABLE');
  });
});
