/** Values are counted in units of 1/256, up to 2^24: 4 µs to 4.6 hours for latencies in ms, 16 MiB for sizes. */
const UNITS = 256;
const UNITS_MAX = 2 ** 32 - 1;
/** Buckets for each power of two; the middle of a bucket is at most 1/32 away from its values. */
const STEPS = 16;
const BUCKETS = 29 * STEPS;

/** Number of values in each of a fixed set of buckets with growing widths. Counts wrap around at 2^32. */
export type Histogram = Uint32Array;

export function emptyHistogram(): Histogram {
  return new Uint32Array(BUCKETS);
}

export function countIn(histogram: Histogram, value: number): void {
  const units = Math.min(Math.max(value * UNITS, 0), UNITS_MAX) >>> 0;
  const shift = Math.max(0, 27 - Math.clz32(units));
  (histogram[shift * STEPS + (units >>> shift)] as number)++;
}

/** Estimates the value that `share` of the counted values do not exceed; NaN if nothing was counted. */
export function quantileOf(histogram: Histogram, share: number): number {
  const rank = Math.ceil(share * histogram.reduce((sum, count) => sum + count, 0));
  let seen = 0;
  for (let bucket = 0; rank > 0 && bucket < BUCKETS; bucket++) {
    seen += histogram[bucket] as number;
    if (seen < rank) continue;
    const shift = Math.max(0, Math.floor(bucket / STEPS) - 1);
    return ((bucket - shift * STEPS + (shift === 0 ? 0 : 0.5)) * 2 ** shift) / UNITS;
  }
  return Number.NaN;
}
