import { ZooKeeper } from '@vivarium/client';
import { type CreateResult, type JobView, SHELL_WRITE_MS, type ShellResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { Asker } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const DELAY_MS = 30;
let page: TestDashboard;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard({ delayMs: DELAY_MS });
  other = new ZooKeeper(page.member);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await page.close();
});

it('a node with 500 missing parents is created in time on a slow member', async () => {
  const asker = await Asker.enter(page);
  const path = `/deep${'/a'.repeat(500)}`;
  const sent = await asker.post('/api/tree/create', { path, data: '', kind: 'persistent', parents: true });
  expect([sent.status, sent.json<CreateResult>().path]).toEqual([200, path]);
  expect(await other.exists(path)).not.toBeNull();
});

it('a shell command stops at its time limit, and cancels its job', async () => {
  await other.create('/many');
  await Promise.all(Array.from({ length: 1_000 }, (_, n) => other.create(`/many/${n}`)));
  const asker = await Asker.enter(page);
  const later = setTimeout;
  const shortened = vi
    .spyOn(globalThis, 'setTimeout')
    .mockImplementation((run, ms, ...rest) =>
      later(run, ms === SHELL_WRITE_MS ? 20 * DELAY_MS : ms, ...rest),
    );
  onTestFinished(() => shortened.mockRestore());
  const sent = await asker.post('/api/shell', { session: null, line: 'deleteall /many', typedName: 'many' });
  expect(sent.json<ShellResult>().cut).toBe('time');
  const { jobs } = (await asker.get('/api/jobs')).json<{ jobs: JobView[] }>();
  expect(jobs.filter(({ endedAtMs }) => endedAtMs === null)).toEqual([]);
  expect((await other.getChildren('/many')).children.length).toBeGreaterThan(0);
});
