import { expect, it, onTestFinished, vi } from 'vitest';
import { repeat } from '../src/clock.ts';

it('runs short intervals together, never later than their length, until they are stopped', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const calls: Record<string, number[]> = { early: [], late: [], slow: [] };
  const start = (name: string, intervalMs: number) =>
    repeat(intervalMs, () => calls[name]?.push(performance.now()));
  const stops = [start('early', 1_000)];
  vi.advanceTimersByTime(300);
  stops.push(start('late', 1_000), start('slow', 2_000));
  vi.advanceTimersByTime(2_700);
  for (const stop of stops) stop();
  vi.advanceTimersByTime(5_000);
  expect(calls).toEqual({ early: [1_000, 2_000, 3_000], late: [1_000, 2_000, 3_000], slow: [2_300] });
});
