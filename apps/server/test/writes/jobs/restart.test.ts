import { ZooKeeper } from '@vivarium/client';
import { type GuardView, JOB_ITEMS_PAGE, type JobList } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import { stateOf } from '../../../src/storage/state/ensemble-state.ts';
import { GuardedWrites } from '../../../src/writes/guard/guarded-writes.ts';
import { Job } from '../../../src/writes/jobs/job.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { type Serving, serve } from '../../serve.ts';

/** The items of the plan fill more than one page. */
const CHILDREN = JOB_ITEMS_PAGE + 10;

let member: TestDashboard;
let other: ZooKeeper;
let serving: Serving;

async function begin(): Promise<Asker> {
  serving = await serve({
    port: 0,
    dataDir: `${member.dataDir}/again`,
    state: stateOf(`${member.dataDir}/again`, 'test'),
    watched: {
      members: [{ id: 1, host: '127.0.0.1', port: Number(member.member.split(':')[1]), name: 'zk-1' }],
      label: 'again',
      embedded: false,
      canary: false,
      pollIntervalMs: 1_000,
    },
    log: (text) => process.stderr.write(`${text}\n`),
  });
  return Asker.enter({ ...member, serving, base: `http://127.0.0.1:${serving.port}` });
}

/** Holds back a job's second batch of writes until the job is interrupted, so that it cannot finish first. */
function holdSecondBatch(): void {
  const { batch } = GuardedWrites.prototype;
  const interrupt = vi.spyOn(Job.prototype, 'interrupt');
  vi.spyOn(GuardedWrites.prototype, 'batch')
    .mockImplementationOnce(batch)
    .mockImplementationOnce(async function (this: GuardedWrites, ...args) {
      await until('the job is interrupted', () => interrupt.mock.calls.length > 0);
      return batch.apply(this, args);
    });
  onTestFinished(() => void vi.restoreAllMocks());
}

beforeAll(async () => {
  member = await startTestDashboard();
  other = new ZooKeeper(member.member);
  await other.connect();
  await other.create('/many');
  const multi = other.multi();
  for (let index = 0; index < CHILDREN; index += 1) multi.create(`/many/n${index}`, 'some data');
  await multi.commit();
});
afterAll(async () => {
  await other.close();
  await serving.close();
  await member.close();
});

it('a job whose server was stopped is listed as interrupted, with its progress and its undo', async () => {
  const first = await begin();
  expect((await first.get('/api/guard')).json<GuardView>().mode).toBe('review');
  const plan = await first.run('/api/bulk/delete-plan', { path: '/many' });
  const body = { plan: plan.id, digest: plan.digest, typedName: 'many', guard: { reviewed: true } };
  holdSecondBatch();
  const { id } = await first.start('/api/bulk/delete', body);
  await first.until(id, (job) => countOf(job, 'deleted') > 50 || job.endedAtMs !== null);
  await first.post('/api/guard', { action: 'mode', mode: 'open' });
  await serving.close();
  const left = await other.getAllChildrenNumber('/many');
  expect(left).toBeGreaterThan(0);

  const second = await begin();
  expect((await second.get('/api/guard')).json<GuardView>().mode).toBe('open');
  const { jobs } = (await second.get('/api/jobs')).json<JobList>();
  expect(jobs.map((job) => [job.id, job.state])).toEqual([
    [plan.id, 'done'],
    [id, 'interrupted'],
  ]);
  const job = await second.job(id);
  expect(countOf(job, 'deleted')).toBe(CHILDREN - left);
  expect(job.undo?.writes).toBe(CHILDREN - left);
  expect((await second.items(plan.id)).length).toBe(CHILDREN + 1);
  // An interrupted delete cannot be resumed: it needs a new plan, just as an interrupted search must be run again.
  expect(job.canResume).toBe(false);
});
