import { describe, expect, it } from 'vitest';
import { timelineShape } from '../../../src/app-shell/timeline/timeline-shape.ts';

const bucket = (txns: number | null, zxid: string | null) => ({ atMs: 0, spanMs: 250, txns, zxid });

describe('transaction timeline', () => {
  it('draws a bar for each interval with transactions, and none for zero', () => {
    const shape = timelineShape([bucket(0, '0x1'), bucket(3, '0x4'), bucket(9, '0xd')]);
    expect([shape.widthPx, shape.peak]).toEqual([9, 9]);
    expect(shape.even.match(/M/g)?.length).toBe(2);
    expect(shape.odd).toBe('');
  });

  it('labels each epoch, and shows intervals without an answer as gaps', () => {
    const shape = timelineShape([
      bucket(1, '0x100000001'),
      bucket(null, null),
      bucket(null, null),
      bucket(2, '0x200000002'),
    ]);
    expect(shape.epochs.map((epoch) => epoch.epoch)).toEqual([1, 2]);
    expect(shape.gaps).toEqual([{ fromPx: 3, toPx: 9 }]);
    expect(shape.outages).toEqual([]);
  });

  it('draws an outage over the bars of its time, also if it still lasts', () => {
    const bars = Array.from({ length: 8 }, (_, index) => ({
      ...bucket(1, '0x7'),
      atMs: 1_000 + 250 * index,
    }));
    expect(timelineShape(bars, [{ fromMs: 1_400, toMs: 1_900 }]).gaps).toEqual([{ fromPx: 6, toPx: 12 }]);
    expect(timelineShape(bars, [{ fromMs: 2_500, toMs: null }]).gaps).toEqual([{ fromPx: 18, toPx: 24 }]);
    expect(timelineShape(bars, [{ fromMs: 100, toMs: 300 }]).gaps).toEqual([]);
  });

  it('labels epochs that have enough room, and always the newest', () => {
    const of = (zxid: string, count: number) => Array.from({ length: count }, () => bucket(1, zxid));
    const buckets = [...of('0x500000001', 40), ...of('0x600000001', 4), ...of('0x700000001', 30)];
    expect(timelineShape(buckets).labels.map(({ epoch }) => epoch)).toEqual([5, 7]);
    expect(timelineShape([...buckets, ...of('0x800000001', 1)]).labels.at(-1)?.epoch).toBe(8);
  });

  it('labels a new epoch before its first bar if there is room', () => {
    const [label] = timelineShape([bucket(1, '0x500000001')], [], 400).labels;
    expect(label).toEqual({ epoch: 5, x: 3 - 62 });
  });

  it('labels an epoch at its first visible bar, and none that is outside', () => {
    const of = (zxid: string, count: number) => Array.from({ length: count }, () => bucket(1, zxid));
    const buckets = [...of('0x500000001', 40), ...of('0x600000001', 60), ...of('0x700000001', 60)];
    const labels = timelineShape(buckets, [], 330).labels;
    expect(labels).toEqual([
      { epoch: 6, x: 156 },
      { epoch: 7, x: 300 },
    ]);
  });

  it('shows the transaction rate of the last seconds', () => {
    expect(timelineShape(Array.from({ length: 40 }, () => bucket(2, '0x9'))).perSecond).toBe(8);
    expect(timelineShape([]).perSecond).toBe(0);
  });
});
