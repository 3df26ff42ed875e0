import { expect, it } from 'vitest';
import { shownOf } from '../../../src/pages/sessions/session-groups.ts';
import { sessionView } from './session-view.ts';

it('shows as many sessions as fit, from each group in turn, and late ones always', () => {
  const group = (key: string, count: number, late = 0) => ({
    key,
    title: { of: 'others' as const },
    late,
    count,
    heardSinceMs: null,
    sessions: Array.from({ length: count }, (_, index) => sessionView({ alias: `${key}-${index}` })),
  });
  const groups = [group('/a', 12), group('/b', 2), group('/c', 12, 3)];
  const lines = (shown: readonly number[]) =>
    shown.reduce(
      (sum, count, index) => sum + 1 + count + (count < (groups[index]?.sessions.length ?? 0) ? 1 : 0),
      0,
    );
  expect(shownOf(groups, 0)).toEqual([0, 0, 3]);
  expect(shownOf(groups, 14)).toEqual([2, 2, 5]);
  expect(lines(shownOf(groups, 14))).toBe(14);
  expect(shownOf(groups, 100)).toEqual([12, 2, 12]);
});
