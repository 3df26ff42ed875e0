import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ServerLimit } from '../src/size/server-limit.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp(trialMs: number) {
  const member = { maxBytes: 8_000_000, trials: 0 };
  const limit = new ServerLimit(32_000_000);
  const check = () =>
    limit.check(3_000_000, async (bytes) => {
      member.trials += 1;
      vi.advanceTimersByTime(trialMs);
      return { outcome: bytes <= member.maxBytes ? 'accepted' : 'refused' };
    });
  return { member, check };
}

it('asks again once a member has had time to restart with a lower limit', async () => {
  const { member, check } = setUp(30);
  expect(await check()).toEqual({ outcome: 'accepted' });
  member.maxBytes = 1_500_000;
  vi.advanceTimersByTime(2_000);
  expect(await check()).toEqual({ outcome: 'refused' });
});

it.each([30, 3_000])('does not repeat a trial of %i ms for each write of a job', async (trialMs) => {
  const { member, check } = setUp(trialMs);
  for (let write = 0; write < 10; write += 1) {
    await check();
    vi.advanceTimersByTime(trialMs);
  }
  expect(member.trials).toBe(2);
});
