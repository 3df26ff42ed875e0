import { expect, it } from 'vitest';
import { typedMoment } from '../../src/app-shell/files/typed-moment.ts';

const LAST_MS = new Date(2025, 2, 1, 23, 30).getTime();

it.each([
  [' 0x1A2 ', '0x1a2'],
  ['9:05', new Date(2025, 2, 1, 9, 5).getTime()],
  ['2025-02-27 14:05:09,25', new Date(2025, 1, 27, 14, 5, 9, 250).getTime()],
  ['2025-02-27T14:05:09 UTC', Date.UTC(2025, 1, 27, 14, 5, 9)],
  ['2025-02-27 14:05+08:00', Date.UTC(2025, 1, 27, 6, 5)],
])('reads "%s" as a moment', (typed, at) => {
  expect(typedMoment(typed, LAST_MS)).toBe(String(at));
});

it.each(['', 'yesterday', '25:61', '418'])('finds no moment in "%s"', (typed) => {
  expect(typedMoment(typed, LAST_MS)).toBeNull();
});
