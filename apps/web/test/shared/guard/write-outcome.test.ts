import type { JobView } from '@vivarium/contract';
import { afterEach, expect, it, vi } from 'vitest';
import { endOf, failedItemsOf, wroteNothing } from '../../../src/shared/guard/write-outcome.ts';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';

const failedJob = (counts: JobView['counts']): JobView =>
  ({ state: 'failed', undo: null, fault: null, counts }) as JobView;

it('rules out a write only if no znode has an unknown outcome', () => {
  expect(wroteNothing(failedJob([['failed', 1]]))).toBe(true);
  expect(wroteNothing(failedJob([['inDoubt', 1]]))).toBe(false);
});

const RUNNING = { id: 'save', startedAtMs: 1, endedAtMs: null } as JobView;
const ENDED: JobView = { ...RUNNING, endedAtMs: 2 };
const listJobs = (...jobs: JobView[]): void => streamStore.set({ ...streamStore.get(), jobs });
const respond = (status: number, body: object = {}): void =>
  void vi.stubGlobal('fetch', async () => Response.json(body, { status }));

afterEach(() => void vi.unstubAllGlobals());

it('does not rule out a write if the failed items cannot be read', async () => {
  respond(404);
  const job = failedJob([['failed', 1]]);
  expect(wroteNothing(job, await failedItemsOf(job))).toBe(false);
});

it.each([
  [404, null],
  [200, ENDED],
])('stops waiting for a job that has left the list when the server answers %i', async (status, job) => {
  respond(status, { job });
  listJobs(RUNNING);
  const end = endOf(RUNNING.id);
  listJobs();
  expect(await end).toEqual(job);
});

it('waits for a running job that is not listed yet', async () => {
  respond(200, { job: RUNNING });
  listJobs();
  const end = endOf(RUNNING.id);
  await expect.poll(() => streamStore.get().jobs).toEqual([RUNNING]);
  listJobs(ENDED);
  expect(await end).toBe(ENDED);
});
