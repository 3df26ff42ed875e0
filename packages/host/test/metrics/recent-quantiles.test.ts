import { MINUTE_MS } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { LatencyMeter } from '../../src/metrics/latency-meter.ts';
import { RecentQuantiles } from '../../src/metrics/recent-quantiles.ts';

describe('quantiles for Prometheus', () => {
  it.each([0.001, 1, 10_000])('are within 4 percent for values in steps of %d', (step) => {
    const meter = new LatencyMeter();
    for (let at = 1; at <= 1000; at++) meter.add(at * step);
    const shares = [0.5, 0.9, 0.99];
    for (const [at, found] of new RecentQuantiles().of(meter.summary(), shares, 0).entries())
      expect(Math.abs(found / (shares[at]! * 1000 * step) - 1)).toBeLessThan(0.04);
  });

  it('keep a value for 5 minutes, forget it within 10, and are NaN without values', () => {
    const [meter, recent] = [new LatencyMeter(), new RecentQuantiles()];
    const found = Array.from({ length: 16 }, (_, minute) => {
      if (minute === 4) meter.add(700);
      return recent.of(meter.summary(), [0.99], minute * MINUTE_MS)[0];
    });
    const none = (count: number): number[] => new Array(count).fill(Number.NaN);
    expect(found).toEqual([...none(4), ...new Array(6).fill(700), ...none(6)]);
  });
});
