import { expect, it } from 'vitest';
import { ExpiringCache } from '../../src/base/expiring-cache.ts';

/** Creates a `ExpiringCache` cache on a fake clock. Each read is counted and advances the clock by `tookMs`. */
function counted(retentionMs: number | ((tookMs: number) => number), tookMs = 0) {
  const clock = { nowMs: 1_000_000, reads: 0, fails: false };
  const read = async () => {
    clock.reads += 1;
    clock.nowMs += tookMs;
    if (clock.fails) throw new Error('no connection');
    return clock.reads;
  };
  return { clock, kept: new ExpiringCache({ ttlMs: retentionMs, nowMs: () => clock.nowMs, read }) };
}

it('reuses an answer for its time, also if the clock is set back', async () => {
  const { clock, kept } = counted(100);
  expect(await Promise.all([kept.get(), kept.get()])).toEqual([1, 1]);
  clock.nowMs += 100;
  expect(await kept.get()).toBe(1);
  clock.nowMs += 1;
  expect(await kept.get()).toBe(2);
  clock.nowMs -= 5_000;
  expect(await kept.get()).toBe(3);
});

it('can reuse an answer for longer if it took longer', async () => {
  const { clock, kept } = counted((tookMs) => 5 * tookMs, 10);
  await kept.get();
  clock.nowMs += 50;
  expect(await kept.get()).toBe(1);
  clock.nowMs += 1;
  expect(await kept.get()).toBe(2);
});

it('reads again after a failure', async () => {
  const { clock, kept } = counted(100);
  clock.fails = true;
  await expect(kept.get()).rejects.toThrow('no connection');
  clock.fails = false;
  expect(await kept.get()).toBe(2);
});

it('returns the latest answer without waiting, and renews it in the background', async () => {
  const { clock, kept } = counted(100);
  expect(kept.latest()).toBeNull();
  await kept.get();
  expect(kept.latest()).toBe(1);
  clock.nowMs += 101;
  expect(kept.latest()).toBe(1);
  await kept.get();
  expect(kept.latest()).toBe(2);
});
