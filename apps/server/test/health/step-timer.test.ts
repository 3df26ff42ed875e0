import { afterEach, expect, it, vi } from 'vitest';
import { StepTimer } from '../../src/health/engine/step-timer.ts';

afterEach(() => vi.useRealTimers());

it('runs the steps of all ensembles on one timer, a second apart, until the last one stops', () => {
  vi.useFakeTimers({ now: 0 });
  const timer = new StepTimer();
  const calls: string[] = [];
  const stopFirst = timer.add(() => calls.push(`first ${Date.now()}`));
  vi.advanceTimersByTime(1_400);
  const stopSecond = timer.add(() => calls.push(`second ${Date.now()}`));
  expect(vi.getTimerCount()).toBe(1);
  vi.advanceTimersByTime(1_000);
  stopFirst();
  vi.advanceTimersByTime(1_000);
  stopSecond();
  expect(calls).toEqual(['first 1000', 'first 2000', 'second 2000', 'second 3000']);
  expect(vi.getTimerCount()).toBe(0);
});
