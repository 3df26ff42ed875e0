// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import { COUNTER_STEPS_MAX, type Fault, type JobView, type UndoResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { previewLines, resultLines } from '../../../../cli/src/index.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const guard = { acceptLoss: true };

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

const endOf = ({ state, fault }: JobView) => [state, fault?.code ?? null];
const exists = async (path: string) => (await other.exists(path)) !== null;
const untick = (path: string) => ({ subtrees: [{ path, isTicked: false }] });

/** Creates a parent that has given out `numbers` numbers and then got one ordinary child. */
async function used(path: string, numbers: number): Promise<void> {
  await other.create(path);
  for (let left = numbers; left > 0; left -= 1_000) {
    const multi = other.multi();
    for (let step = 0; step < Math.min(left, 1_000); step += 1) multi.create(`${path}/n`).delete(`${path}/n`);
    await multi.commit();
  }
  await other.create(`${path}/owner`);
}

async function withQuota(path: string): Promise<void> {
  await other.create(path);
  await other.create(`${path}/child`);
  const limits = { nodesSoft: null, nodesHard: 9, bytesSoft: null, bytesHard: null };
  expect((await asker.post('/api/quota', { path, limits })).status).toBe(200);
}

/** Previews the move of `path` to `PATH-to`, and returns the request for its job. */
async function previewMove(path: string) {
  const request = { kind: 'move', path, target: `${path}-to` };
  return { ...request, plan: (await asker.run('/api/bulk/copy-plan', request)).id };
}

async function expectRefused(request: object): Promise<void> {
  const sent = await asker.post('/api/bulk/copy', request);
  expect([sent.status, sent.json<Fault>().code]).toEqual([428, 'MOVE_LOSES']);
}

describe('move of a subtree with a quota', () => {
  it('names the quota in its preview, and starts only with the confirmation', async () => {
    await other.create('/a');
    await withQuota('/a/q');
    const request = await previewMove('/a');
    expect(await asker.rows(request.plan, 'none')).toMatchObject([{ what: 'quotasLeft', path: '/a/q' }]);
    await expectRefused(request);
    await expectRefused({ ...request, guard: { acceptLoss: false } });
    expect(await exists('/a-to')).toBe(false);
    const job = await asker.run('/api/bulk/copy', { ...request, guard });
    expect([endOf(job), job.done, await exists('/a')]).toEqual([['done', null], job.total, false]);
  });

  it('writes nothing without a preview, until it is resumed with the confirmation', async () => {
    await withQuota('/b');
    const { id, fault } = await asker.run('/api/bulk/copy', { kind: 'move', path: '/b', target: '/b-to' });
    expect(fault?.code).toBe('MOVE_LOSES');
    expect(endOf(await asker.run('/api/jobs/resume', { id }))).toEqual(['failed', 'MOVE_LOSES']);
    expect(await exists('/b-to')).toBe(false);
    expect(endOf(await asker.run('/api/jobs/resume', { id, guard }))).toEqual(['done', null]);
    expect([await exists('/b'), await exists('/b-to/child')]).toEqual([false, true]);
  });

  it('needs no confirmation if the znode with the quota stays', async () => {
    await other.create('/c');
    await other.create('/c/free');
    await withQuota('/c/q');
    const unticked = await asker.run('/api/bulk/copy', {
      ...(await previewMove('/c')),
      ticks: untick('/c-to/q'),
    });
    const inside = await asker.run('/api/bulk/copy', await previewMove('/c/q/child'));
    for (const job of [unticked, inside]) expect(endOf(job)).toEqual(['done', null]);
  });
});

describe('move of a parent whose counter is within the limit', () => {
  it('needs the confirmation if the row of the counter is unticked', async () => {
    await used('/d', 5);
    const request = { ...(await previewMove('/d')), ticks: { znodes: [{ path: '/d-to', isTicked: false }] } };
    await expectRefused(request);
    const job = await asker.run('/api/bulk/copy', { ...request, guard });
    expect([countOf(job, 'countersLost'), await exists('/d')]).toEqual([1, false]);
  });

  it('keeps its source if the counter cannot be raised', async () => {
    await used('/e', 5);
    await other.create('/e/vivarium-sequence-counter');
    const job = await asker.run('/api/bulk/copy', await previewMove('/e'));
    expect([endOf(job), await exists('/e/owner')]).toEqual([['done', 'PARTLY_DONE'], true]);
  });
});

describe('counter above the limit', () => {
  const wanted = COUNTER_STEPS_MAX + 2;
  beforeAll(async () => {
    await other.create('/far');
    await other.create('/far/plain');
    await used('/far/ids', wanted - 1);
  }, 120_000);

  it('makes a copy partly done, which the terminal explains', async () => {
    const request = { kind: 'copy', path: '/far', target: '/far-copy' };
    const plan = await asker.run('/api/bulk/copy-plan', request);
    const job = await asker.run('/api/bulk/copy', { ...request, plan: plan.id });
    expect([endOf(job), countOf(job, 'copied')]).toEqual([['done', 'PARTLY_DONE'], 4]);
    const rows = await asker.rows(plan.id);
    for (const lines of [previewLines(plan, rows, false), resultLines(plan, job, await asker.items(job.id))])
      expect(lines).toEqual(
        expect.arrayContaining([
          '  skip    /far-copy/ids  (its sequence counter is not raised to 100,002)',
          expect.stringContaining('Not restored: 1 sequence counter, more than 100,000 too low.'),
        ]),
      );
  });

  it('does not affect a copy in which its parent is unticked', async () => {
    const request = { kind: 'copy', path: '/far', target: '/far-part' };
    const { id: plan } = await asker.run('/api/bulk/copy-plan', request);
    const job = await asker.run('/api/bulk/copy', { ...request, plan, ticks: untick('/far-part/ids') });
    expect(endOf(job)).toEqual(['done', null]);
  });

  it('stops a move until that is confirmed, and makes its undo partly done', async () => {
    const request = await previewMove('/far');
    const lost = { what: 'countersLost', path: '/far-to/ids', detail: String(wanted) };
    expect(await asker.rows(request.plan, 'none')).toMatchObject([lost]);
    await expectRefused(request);
    const unplanned = await asker.run('/api/bulk/copy', { ...request, plan: undefined });
    expect([endOf(unplanned), await exists('/far-to')]).toEqual([['failed', 'MOVE_LOSES'], false]);
    const job = await asker.run('/api/bulk/copy', { ...request, guard });
    expect([endOf(job), await exists('/far')]).toEqual([['done', null], false]);
    const undo = (await asker.post('/api/undo', { id: job.undo?.id })).json<UndoResult>();
    expect(endOf(await asker.until(undo.job ?? ''))).toEqual(['done', 'PARTLY_DONE']);
    expect([await exists('/far/ids/owner'), await exists('/far-to')]).toEqual([true, false]);
  });
});
