// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type { JobResult, UndoResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { DashboardProcess } from '../../dashboard-process.ts';

const NODES = 1_500;
/** All permissions except `create`. */
const NO_CREATE = [{ scheme: 'world', id: 'anyone', perms: 27 }];

let member: TestDashboard;
let other: ZooKeeper;
let running: DashboardProcess;

beforeAll(async () => {
  member = await startTestDashboard();
  other = new ZooKeeper(member.member);
  await other.connect();
  await other.create('/many', 'top');
  await Promise.all(
    Array.from({ length: NODES }, (_, index) => other.create(`/many/n${index}`, 'some data')),
  );
  await other.setACL('/many', NO_CREATE);
});
afterAll(async () => {
  await running.kill();
  await other.close();
  await member.close();
});

async function begin(): Promise<Asker> {
  running = await DashboardProcess.begin(member, `${member.dataDir}/killed`);
  return running.asker;
}

/** Expects the ACL that an unfinished job leaves: the target ACL, plus full rights for the dashboard. */
async function expectOnlyMarked(path: string): Promise<void> {
  const { acl } = await other.getACL(path);
  expect(acl).toEqual([
    ...NO_CREATE,
    { scheme: 'digest', id: expect.stringMatching(/^vivarium-unfinished:/), perms: 31 },
  ]);
  await expect(other.create(`${path}/stranger`)).rejects.toMatchObject({ codeName: 'NOAUTH' });
}

async function resume(asker: Asker, id: string) {
  const { job } = (await asker.post('/api/jobs/resume', { id })).json<JobResult>();
  return asker.until(job.id);
}

it('a killed copy and a killed undo leave no node accessible to others, and can be resumed', async () => {
  const first = await begin();
  const { id } = await first.start('/api/bulk/copy', { kind: 'move', path: '/many', target: '/moved' });
  await first.until(id, (job) => countOf(job, 'copied') > 100 || job.endedAtMs !== null);
  await running.kill();
  expect(await other.getAllChildrenNumber('/moved')).toBeLessThan(NODES);
  await expectOnlyMarked('/moved');

  const second = await begin();
  const moved = await resume(second, id);
  expect([moved.state, countOf(moved, 'deleted'), countOf(moved, 'failed')]).toEqual(['done', NODES + 1, 0]);
  expect((await other.getACL('/moved')).acl).toEqual(NO_CREATE);
  expect([await other.getAllChildrenNumber('/moved'), await other.exists('/many')]).toEqual([NODES, null]);

  const { job: undo } = (await second.post('/api/undo', { id })).json<UndoResult>();
  await second.until(undo ?? '', (job) => countOf(job, 'undone') > 100 || job.endedAtMs !== null);
  await running.kill();
  expect(await other.getAllChildrenNumber('/many')).toBeLessThan(NODES);
  await expectOnlyMarked('/many');

  const third = await begin();
  const undone = await resume(third, undo ?? '');
  expect([undone.state, countOf(undone, 'failed')]).toEqual(['done', 0]);
  expect((await other.getACL('/many')).acl).toEqual(NO_CREATE);
  expect([await other.getAllChildrenNumber('/many'), await other.exists('/moved')]).toEqual([NODES, null]);
});
