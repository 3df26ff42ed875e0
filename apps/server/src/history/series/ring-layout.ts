import { adler32 } from '@vivarium/jute';
import { type SampleValues, SERIES, type SeriesName } from './member-sample.ts';

/** One ring buffer of a metrics file: `slots` rows, each covering `stepMs`. */
export interface Tier {
  readonly stepMs: number;
  readonly slots: number;
}

/**
 * The ring buffers: one row per 10 s for 6 hours, per minute for 7 days, and per 15 minutes for 90 days. Each `stepMs`
 * is a multiple of the previous one.
 */
export const TIERS: readonly [Tier, Tier, Tier] = [
  { stepMs: 10_000, slots: 2_160 },
  { stepMs: 60_000, slots: 10_080 },
  { stepMs: 900_000, slots: 8_640 },
];

export const HEADER_BYTES = 512;
const FLOAT_BYTES = 4;
/** Bytes at the start of a row that hold its time and checksum. */
const BEFORE_VALUES = 8;
export const ROW_BYTES = BEFORE_VALUES + 3 * FLOAT_BYTES * SERIES.length;

export interface ValueRange {
  readonly min: number;
  readonly avg: number;
  readonly max: number;
}

/** Minimum, average and maximum of each metric in one time slot. Unreported metrics are omitted. */
export type Spans = Partial<Readonly<Record<SeriesName, ValueRange>>>;

export function offsetOf(tier: Tier, slot: number): number {
  const before = TIERS.slice(0, TIERS.indexOf(tier)).reduce((sum, { slots }) => sum + slots, 0);
  return HEADER_BYTES + ROW_BYTES * (before + (slot % tier.slots));
}

/** Encodes a row: its time in seconds, a checksum, and the minimum, average and maximum of each metric. */
export function encodeRow(atMs: number, spans: Spans): Buffer {
  const row = Buffer.alloc(ROW_BYTES);
  row.writeUInt32LE(atMs / 1_000, 0);
  for (const [index, name] of SERIES.entries()) {
    const { min, avg, max } = spans[name] ?? { min: Number.NaN, avg: Number.NaN, max: Number.NaN };
    const offset = BEFORE_VALUES + 3 * FLOAT_BYTES * index;
    row.writeFloatLE(min, offset);
    row.writeFloatLE(avg, offset + FLOAT_BYTES);
    row.writeFloatLE(max, offset + 2 * FLOAT_BYTES);
  }
  row.writeUInt32LE(adler32(row.subarray(BEFORE_VALUES)), FLOAT_BYTES);
  return row;
}

/** Whether a row has the timestamp `atMs` and a valid checksum. */
export function isRowOf(row: Buffer, atMs: number): boolean {
  return (
    row.readUInt32LE(0) === atMs / 1_000 && row.readUInt32LE(FLOAT_BYTES) === adler32(row, BEFORE_VALUES)
  );
}

/** Returns a metric's average in a row; NaN if it was not reported. `series` is the metric's index in `SERIES`. */
export function averageIn(row: Buffer, series: number): number {
  return row.readFloatLE(BEFORE_VALUES + FLOAT_BYTES * (3 * series + 1));
}
export function highestIn(row: Buffer, series: number): number {
  return row.readFloatLE(BEFORE_VALUES + FLOAT_BYTES * (3 * series + 2));
}

export function decodeRow(row: Buffer): Spans {
  const spans: Partial<Record<SeriesName, ValueRange>> = {};
  for (const [index, name] of SERIES.entries()) {
    const avg = averageIn(row, index);
    if (Number.isNaN(avg)) continue;
    const min = row.readFloatLE(BEFORE_VALUES + FLOAT_BYTES * 3 * index);
    spans[name] = { min, avg, max: highestIn(row, index) };
  }
  return spans;
}

export function spansOf(values: SampleValues): Spans {
  const found = Object.entries(values).map(([name, value]) => [name, { min: value, avg: value, max: value }]);
  return Object.fromEntries(found);
}

/** Aggregates the metrics of consecutive, equally long time slots into one slot. */
export function aggregateSlots(slots: readonly Spans[]): Spans {
  const found: Partial<Record<SeriesName, ValueRange>> = {};
  for (const name of SERIES) {
    const spans = slots.flatMap((slot) => slot[name] ?? []);
    if (spans.length === 0) continue;
    found[name] = {
      min: Math.min(...spans.map(({ min }) => min)),
      avg: spans.reduce((sum, { avg }) => sum + avg, 0) / spans.length,
      max: Math.max(...spans.map(({ max }) => max)),
    };
  }
  return found;
}
