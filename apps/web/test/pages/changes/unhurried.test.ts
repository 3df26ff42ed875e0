import { afterEach, expect, it, vi } from 'vitest';
import { unhurried } from '../../../src/pages/changes/unhurried.ts';

afterEach(() => vi.useRealTimers());

it('throttled requests run one at a time, and once more after the last call', async () => {
  vi.useFakeTimers();
  let running = 0;
  let runs = 0;
  const ask = unhurried(async () => {
    running += 1;
    expect(running).toBe(1);
    await new Promise((resolve) => setTimeout(resolve, 100));
    running -= 1;
    runs += 1;
  });
  for (let at = 0; at < 10; at += 1) ask();
  await vi.advanceTimersByTimeAsync(150);
  expect(runs).toBe(1);
  ask();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(runs).toBe(2);
});
