import { describe, expect, it } from 'vitest';
import {
  barAt,
  barOf,
  barOfMoment,
  barsWithin,
  pickOf,
} from '../../../src/app-shell/timeline/timeline-pick.ts';

const bar = (atMs: number, txns: number | null, zxid: string | null) => ({ atMs, spanMs: 250, txns, zxid });
const BARS = [bar(250, 2, '0x102'), bar(500, 0, '0x102'), bar(750, 3, '0x105'), bar(1_000, null, null)];

describe('selected bar of the transaction timeline', () => {
  it('is counted from the right edge, and limited to the existing bars', () => {
    expect([0, 2, 3, 11, 400, -5].map((px) => barAt(px, 4))).toEqual([3, 3, 2, 0, 0, 3]);
  });

  it('is found by its time', () => {
    expect([0, 260, 700, 9_999].map((atMs) => barOf(BARS, atMs))).toEqual([0, 0, 2, 3]);
    expect(barOf([], 1)).toBe(-1);
  });

  it('are those of the time or moment that the page shows, as far as they are kept', () => {
    expect(barsWithin(BARS, 300, 600)).toEqual({ first: 1, last: 2 });
    expect(barsWithin(BARS, -9_000, 100)).toEqual({ first: 0, last: 0 });
    expect(barsWithin(BARS, -9_000, -8_000)).toBeNull();
    expect(barsWithin(BARS, 2_000, 3_000)).toBeNull();
    expect(barOfMoment(BARS, '0x104')).toEqual({ first: 2, last: 2 });
    expect(barOfMoment(BARS, '1970-01-01T00:00:00.400Z')).toEqual({ first: 1, last: 1 });
    expect(['0x1', '0x200', '9000'].map((at) => barOfMoment(BARS, at))).toEqual([null, null, null]);
  });

  it('shows the zxids after the previous bar up to its own', () => {
    expect(pickOf(BARS, 2, 2)).toEqual({ fromMs: 500, toMs: 750, txns: 3, zxids: ['0x103', '0x105'] });
    expect(pickOf(BARS, 0, 2)).toEqual({ fromMs: 0, toMs: 750, txns: 5, zxids: ['0x101', '0x105'] });
  });

  it('distinguishes no transactions from no answer', () => {
    expect(pickOf(BARS, 1, 1)).toMatchObject({ txns: 0, zxids: null });
    expect(pickOf(BARS, 3, 3)).toMatchObject({ txns: null, zxids: null });
    expect(pickOf(BARS, 9, 9)).toBeNull();
  });

  it('computes its first zxid from its count at the start of an epoch', () => {
    const bars = [bar(250, 5, '0x1000000ff'), bar(500, 2, '0x200000002')];
    expect(pickOf(bars, 1, 1)?.zxids).toEqual(['0x200000001', '0x200000002']);
  });
});
