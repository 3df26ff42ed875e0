import type { CopyView, DataFileView, ZxidPoint } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import {
  damageRange,
  type FileShape,
  logShapes,
  missingPart,
  newestEnd,
  scaleOf,
  snapshotShapes,
  tearOf,
  ticksOf,
  wholeRange,
} from '../../src/pages/files/lane-layout.ts';

const LABEL = { en: 'torn', zh: '残缺' };
const point = (position: number): ZxidPoint => ({ zxid: `0x${position.toString(16)}`, atMs: null, position });
const log = (from: number, to: number): DataFileView => ({
  kind: 'log',
  name: `log.${from}`,
  bytes: 1,
  from: point(from),
  to: point(to),
  damage: null,
});
const snapshot = (at: number): DataFileView => ({ ...log(at, at), kind: 'snapshot', name: `snapshot.${at}` });
const torn = (file: DataFileView): DataFileView => ({ ...file, damage: { byte: 7, label: LABEL } });
const copy = (name: string, ...files: DataFileView[]): CopyView => ({
  name,
  starts: true,
  state: 'intact',
  label: LABEL,
  last: files.at(-1)?.to ?? null,
  behind: null,
  files,
});
const onePxEach = (position: number): number => position;
const edges = (shapes: FileShape[]) => shapes.map(({ left, right }) => [left, right]);

describe('the drawing of files by zxid', () => {
  it('spans the files of all copies, and centres a single snapshot', () => {
    expect(wholeRange([copy('a', snapshot(5), log(6, 50)), copy('b', log(2, 99))])).toEqual({
      from: 2,
      to: 100,
    });
    expect(wholeRange([copy('empty')])).toBeNull();
    expect(scaleOf({ from: 5, to: 5 }, 400)(5)).toBe(200);
    expect([0, 100].map(scaleOf({ from: 0, to: 100 }, 400))).toEqual([8, 392]);
  });

  it('lets consecutive logs touch, leaves holes open, and cuts logs at the edges', () => {
    const files = [log(-90, -20), log(-19, 49), snapshot(50), log(50, 99), log(150, 999), log(1_000, 1_100)];
    expect(edges(logShapes(files, onePxEach, 200))).toEqual([
      [0, 50],
      [50, 100],
      [150, 200],
    ]);
  });

  it('merges hundreds of small logs, but keeps a damaged one apart, visible and on top', () => {
    const files = Array.from({ length: 800 }, (_, index) => log(index * 10, index * 10 + 9));
    files[400] = torn(log(4_000, 4_000));
    const shapes = logShapes(files, (position) => position / 10, 800);
    expect(shapes.length).toBeLessThan(105);
    expect(shapes.flatMap((shape) => shape.files)).toHaveLength(800);
    expect(shapes.at(-1)).toEqual({ files: [files[400]], left: 400, right: 403 });
  });

  it('does not hide a hole between small logs', () => {
    expect(logShapes([log(0, 3), log(8, 11)], onePxEach, 100)).toHaveLength(2);
  });

  it('draws overlapping snapshots as one, except a damaged one', () => {
    const files = [snapshot(0), snapshot(5), torn(snapshot(6)), snapshot(40), snapshot(500)];
    const drawn = snapshotShapes(files, onePxEach, 100).map((shape) => shape.files.map(({ name }) => name));
    expect(drawn).toEqual([['snapshot.0', 'snapshot.5'], ['snapshot.40'], ['snapshot.6']]);
  });

  it('marks what only the newest copy has', () => {
    const copies = [copy('a', log(0, 99)), copy('b', torn(log(0, 39)))];
    const end = newestEnd({ copies, newest: 'a' });
    expect(copies.map(({ files }) => missingPart(files, end, onePxEach, 200))).toEqual([
      null,
      { left: 40, right: 100 },
    ]);
    expect(missingPart([], end, onePxEach, 80)).toEqual({ left: 0, right: 80 });
    expect(newestEnd({ copies, newest: null })).toBeNull();
  });

  it('tears a log where reading stops, also if records follow', () => {
    const [shape] = logShapes([torn(log(10, 99))], onePxEach, 200) as [FileShape];
    expect([39, 99, 3].map((last) => tearOf(shape, point(last), onePxEach))).toEqual([40, 100, 100]);
  });

  it('offers the part around the damage only if it is smaller than the whole', () => {
    const long = copy('a', log(0, 9_999));
    expect(damageRange([long])).toBeNull();
    expect(damageRange([long, copy('b', torn(log(0, 9_000)))])).toBeNull();
    expect(damageRange([long, copy('b', torn(log(4_000, 4_999)))])).toEqual({ from: 3_500, to: 5_500 });
    expect(damageRange([long, copy('b', torn(snapshot(9_990)))])).toEqual({ from: 9_940, to: 10_000 });
  });

  it('labels only marks that have room', () => {
    const marks = Array.from({ length: 60 }, (_, index) => point(index * 10 - 50));
    expect(ticksOf(marks, onePxEach, 400).map(({ position }) => position)).toEqual([0, 120, 240]);
  });
});
