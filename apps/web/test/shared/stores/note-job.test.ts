import type { JobView } from '@vivarium/contract';
import { afterEach, expect, it } from 'vitest';
import { noteJob, streamStore } from '../../../src/shared/stores/stream-store.ts';
import { heldJob } from '../jobs/held-job.ts';

const { plan: _plan, ...unplanned } = heldJob;
const started: JobView = { ...unplanned, state: 'running', fault: null, done: 0 };
const resumed: JobView = { ...started, startedAtMs: started.startedAtMs + 9 };
/** The views of one job, in the order in which the server has them. */
const LIFE: readonly JobView[] = [
  started,
  { ...heldJob, done: 0 },
  { ...started, total: 3 },
  { ...started, total: 3, done: 1 },
  { ...started, total: 3, done: 1, state: 'cancelled', endedAtMs: started.startedAtMs + 5 },
  resumed,
  { ...heldJob, done: 0, startedAtMs: resumed.startedAtMs },
];

const initial = streamStore.get();
afterEach(() => streamStore.set(initial));

function jobsAfter(streamed: readonly JobView[], answered: JobView): readonly JobView[] {
  streamStore.set({ ...initial, jobs: streamed });
  noteJob(answered);
  return streamStore.get().jobs;
}

it('never replaces a view from the stream with an answer that it has overtaken', () => {
  for (const [index, streamed] of LIFE.entries())
    for (const answered of LIFE.slice(0, index)) expect(jobsAfter([streamed], answered)).toEqual([streamed]);
});

it('shows a new or resumed job before the stream reports it', () => {
  expect(jobsAfter([], started)).toEqual([started]);
  for (const streamed of LIFE.slice(0, LIFE.indexOf(resumed)))
    expect(jobsAfter([streamed], resumed)).toEqual([resumed]);
});
