import { ZooKeeper } from '@vivarium/client';
import { OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { beforeNth } from '../../slow-link.ts';

/** More than the 1,024 deletes that are planned at once. */
const CHILDREN = 1_030;

let page: TestDashboard;
let asker: Asker;
let stopped: Promise<void>;

beforeAll(async () => {
  const onRequest = beforeNth(OpCode.delete, 100, () => {
    stopped = page.stopMember();
    return stopped;
  });
  page = await startTestDashboard({ onRequest });
  asker = await Asker.enter(page);
  const other = new ZooKeeper(page.member);
  await other.connect();
  await other.create('/many');
  const multi = other.multi();
  for (let index = 0; index < CHILDREN; index += 1) multi.create(`/many/n${index}`, 'some data');
  await multi.commit();
  await other.close();
});
afterAll(() => page.close());

it('a delete waits while its member is down, reports that, and continues afterwards', async () => {
  const plan = await asker.run('/api/bulk/delete-plan', { path: '/many' });
  const body = { plan: plan.id, digest: plan.digest, typedName: 'many' };
  const { id } = await asker.start('/api/bulk/delete', body);
  const waiting = await asker.until(id, (job) => job.state === 'waiting' || job.endedAtMs !== null);
  expect([waiting.state, waiting.endedAtMs]).toEqual(['waiting', null]);
  expect(['CONNECTIONLOSS', 'UNKNOWN_OUTCOME', 'OPERATIONTIMEOUT']).toContain(waiting.fault?.code);
  await stopped;
  await page.startMember();
  const job = await asker.until(id);
  expect([job.state, countOf(job, 'failed')]).toEqual(['done', 0]);
  expect(countOf(job, 'deleted') + countOf(job, 'gone')).toBe(CHILDREN + 1);
});
