import { beforeEach, expect, it } from 'vitest';
import { WatchWidener } from '../src/tree-widening.ts';

let widening: WatchWidener;
let nowMs: number;

beforeEach(() => {
  widening = new WatchWidener();
  nowMs = 0;
});

/** Falls behind on a link that delivers 200 events a second, and returns the seconds until the next attempt. */
function secondsNarrowed(writesAt: (second: number) => number): number {
  for (const endMs = nowMs + 2_500; nowMs < endMs; nowMs += 5) widening.noteEvent(nowMs);
  widening.noteNarrowed(nowMs);
  let zxid = 0;
  for (let second = 0; second < 3_600; second++) {
    widening.noteZxid(zxid, nowMs);
    if (widening.isDue) return second;
    zxid += writesAt(second);
    nowMs += 1_000;
  }
  return Number.POSITIVE_INFINITY;
}

it('widens 30 s after the writes have fallen below half of what the link delivered', () => {
  expect(secondsNarrowed((second) => (second < 200 ? 3_000 : 90))).toBe(230);
});

it('tries only every 15 minutes while writes or their bursts go on', () => {
  expect(secondsNarrowed((second) => (second % 20 === 0 ? 3_000 : 0))).toBe(900);
  expect(secondsNarrowed(() => 110)).toBe(900);
});

it('doubles its pause after each failed attempt, and starts over after it has kept up for long', () => {
  expect(Array.from({ length: 7 }, () => secondsNarrowed(() => 0))).toEqual([
    30, 60, 120, 240, 480, 600, 600,
  ]);
  nowMs += 1_200_000;
  expect(secondsNarrowed(() => 0)).toBe(30);
});
