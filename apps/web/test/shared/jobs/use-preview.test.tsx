// @vitest-environment happy-dom
import { act, cleanup, renderHook } from '@testing-library/react';
import type { JobResult, JobView } from '@vivarium/contract';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { usePreview } from '../../../src/shared/jobs/use-preview.ts';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';
import { heldJob } from './held-job.ts';

const DELAY_MS = 400;
const initial = streamStore.get();
/** The started previews by their request. Each stays pending until it is answered. */
let started: Map<string, (result: JobResult) => void>;
let cancelled: string[];

beforeEach(() => {
  started = new Map();
  cancelled = [];
  vi.useFakeTimers();
  vi.stubGlobal('fetch', async (_url: string, { body }: { body: string }) => {
    cancelled.push(JSON.parse(body).id);
    return Response.json({});
  });
});
afterEach(() => {
  cleanup();
  streamStore.set(initial);
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const start = (target: string) => new Promise<JobResult>((answer) => started.set(target, answer));
const show = () => renderHook((target) => usePreview(start, target, DELAY_MS), { initialProps: 'a' });
const pause = () => act(() => vi.advanceTimersByTimeAsync(DELAY_MS));

function answer(id: string, state: 'running' | 'done'): Promise<void> {
  const endedAtMs = state === 'done' ? 1 : null;
  const job: JobView = { ...heldJob, id, kind: 'copyPlan', state, endedAtMs, fault: null };
  return act(async () => started.get(id)?.({ job }));
}

it('starts one preview for a burst of typing', async () => {
  const { rerender } = show();
  rerender('ab');
  rerender('abc');
  await pause();
  expect([...started.keys()]).toEqual(['abc']);
});

it('withdraws a plan as soon as the request changes', async () => {
  const { result, rerender } = show();
  await pause();
  await answer('a', 'done');
  expect(result.current.plan?.id).toBe('a');
  rerender('b');
  expect(result.current).toMatchObject({ plan: undefined, isPending: true });
});

it('cancels superseded previews, also one that is answered late', async () => {
  const { result, rerender } = show();
  await pause();
  await answer('a', 'running');
  rerender('b');
  await pause();
  rerender('c');
  await pause();
  await answer('c', 'done');
  await answer('b', 'running');
  expect(cancelled).toEqual(['a', 'b']);
  expect(result.current.plan?.id).toBe('c');
});
