import { HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { UnlockTracker } from '../../../src/writes/guard/unlocks.ts';

let unlocks: UnlockTracker;
/** Minutes left at each change that pages were told about; null for the end. */
let changes: (number | null)[];

function minutesLeft(): number | null {
  const unlock = unlocks.of(undefined);
  return unlock && Math.round((unlock.untilMs - Date.now()) / MINUTE_MS);
}

beforeEach(() => {
  vi.useFakeTimers({ now: 100 * HOUR_MS });
  changes = [];
  unlocks = new UnlockTracker({
    isPersonal: () => false,
    wallMs: Date.now,
    onChange: () => changes.push(minutesLeft()),
  });
  unlocks.begin(undefined, '', '');
  vi.advanceTimersByTime(MINUTE_MS);
});
afterEach(() => void vi.useRealTimers());

it('keeps the remaining time of an unlock when the clock is set back', () => {
  vi.setSystemTime(Date.now() - 8 * HOUR_MS);
  expect(minutesLeft()).toBe(14);
  vi.advanceTimersByTime(14 * MINUTE_MS);
  expect([minutesLeft(), changes]).toEqual([null, [14, null]]);
});

it('ends an unlock that expired while the machine slept, and tells the pages', () => {
  vi.setSystemTime(Date.now() + HOUR_MS);
  expect(minutesLeft()).toBeNull();
  vi.advanceTimersByTime(1_000);
  expect(changes).toEqual([null]);
});
