import { describe, expect, it } from 'vitest';
import { foldScale } from '../../../src/pages/failover/fold-scale.ts';

describe('time axis of a failover', () => {
  it('is linear while events are close together', () => {
    const scale = foldScale([0, 10, 20, 30, 40, 50], [0, 50], [100, 600]);
    expect(scale.breaks).toEqual([]);
    expect([scale(0), scale(25), scale(50)]).toEqual([100, 350, 600]);
    expect(scale.invert(350)).toBe(25);
  });

  it('shortens long quiet periods, and keeps the order of events', () => {
    const times = [0, 10, 20, 3_000, 3_010, 3_020];
    const scale = foldScale(times, [0, 3_020], [0, 600]);
    expect(scale.breaks).toHaveLength(1);
    const xs = times.map(scale);
    expect(xs).toEqual([...xs].sort((a, b) => a - b));
    // Events only 20 ms apart must stay distinguishable, although the axis also spans a gap of 3 s.
    expect(scale(20) - scale(0)).toBeGreaterThan(20);
    expect(xs.at(-1)).toBeCloseTo(600);
    for (const tMs of [0, 15, 1_500, 3_005]) expect(scale.invert(scale(tMs))).toBeCloseTo(tMs, 5);
  });

  it('limits positions to its ends', () => {
    const scale = foldScale([], [0, 50], [0, 100]);
    expect([scale(-5), scale(500), scale.invert(-5)]).toEqual([0, 100, 0]);
  });

  it('has ticks at round times, and none inside a shortened period', () => {
    const scale = foldScale([0, 10, 20, 3_000, 3_010], [0, 3_010], [0, 600]);
    const [fold] = scale.breaks;
    for (const tick of scale.ticks(8)) {
      expect(tick <= (fold?.fromTMs ?? 0) || tick >= (fold?.toTMs ?? 0)).toBe(true);
    }
  });

  it('labels a long outage in whole seconds and minutes, with room for each label', () => {
    const lengths: [number, number][] = [
      [90_000, 20_000],
      [421_534, 60_000],
      [881_495, 120_000],
      [9_000_000, 1_200_000],
    ];
    for (const [toMs, stepMs] of lengths) {
      const times = Array.from({ length: 101 }, (_, index) => (index * toMs) / 100);
      const scale = foldScale(times, [0, toMs], [0, 900]);
      const ticks = scale.ticks(8);
      expect(ticks.slice(0, 3)).toEqual([0, stepMs, 2 * stepMs]);
    }
  });

  it('shortens only the longest periods on a narrow screen', () => {
    const times = [0, 1_000, 3_000, 6_000, 10_000, 15_000];
    const breaks = (widthPx: number) =>
      foldScale(times, [0, 15_000], [0, widthPx]).breaks.map(({ toTMs }) => Math.round(toTMs / 1_000));
    expect(breaks(900)).toEqual([3, 6, 10, 15]);
    expect(breaks(230)).toEqual([10, 15]);
  });

  it('keeps the election after a long outage as wide as its events need', () => {
    const times = [0, 10, 20, 421_000, 421_100, 421_200, 421_300];
    const scale = foldScale(times, [-10, 421_310], [0, 900]);
    expect(scale(421_300) - scale(421_000)).toBeGreaterThan(500);
    const xs = scale.ticks(8).map(scale);
    for (const [index, x] of xs.slice(1).entries())
      expect(x - (xs[index] as number)).toBeGreaterThanOrEqual(72);
  });
});
