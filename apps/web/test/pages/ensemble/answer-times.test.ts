import { describe, expect, it } from 'vitest';
import { sparkline, topOf } from '../../../src/pages/ensemble/answer-times.ts';

describe('answer time chart of a member', () => {
  it('ends at the right, with a gap for a missing answer', () => {
    const { d, tip } = sparkline([1, 2, null, 0], 2, 59, 12);
    expect(d).toBe('M56,6L57,1M59,11Z');
    expect(tip).toEqual({ x: 59, y: 11 });
    expect(sparkline([1, null], 2, 59, 12).tip).toBeNull();
  });

  it('uses one scale for all members, and does not exaggerate short times', () => {
    expect(topOf(new Map([[1, [0.4, null]]]))).toBe(2);
    expect(
      topOf(
        new Map([
          [1, [0.4]],
          [2, [7, 3]],
        ]),
      ),
    ).toBe(7);
  });
});
