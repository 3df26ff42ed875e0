import type { CopyView, DataFileView, FilesVerdict, ZxidPoint } from '@vivarium/contract';

/** The drawn part of the axis, in positions. */
export interface AxisRange {
  readonly from: number;
  readonly to: number;
}

/** Converts a position to px. Positions outside the range give values outside the drawing. */
export type PositionScale = (position: number) => number;

/** Room in px for half a snapshot's marker at either end. */
const MARGIN_PX = 8;
/** Intact files that are narrower or closer than this are drawn as one. */
const LOG_PX = 8;
const SNAPSHOT_PX = 13;
const LEAST_PX = 3;
const TICK_PX = 112;

/** A log takes the room of its last transaction too, so that consecutive logs touch and none has no width. */
const endOf = ({ kind, to }: DataFileView): number => to.position + (kind === 'log' ? 1 : 0);

function rangeOf(files: readonly DataFileView[]): AxisRange {
  return {
    from: files.reduce((least, { from }) => Math.min(least, from.position), Number.POSITIVE_INFINITY),
    to: files.reduce((most, file) => Math.max(most, endOf(file)), Number.NEGATIVE_INFINITY),
  };
}

/** Returns the range of all files; null if there are none. */
export function wholeRange(copies: readonly CopyView[]): AxisRange | null {
  const files = copies.flatMap((copy) => copy.files);
  return files.length === 0 ? null : rangeOf(files);
}

/** Returns the damaged files with their surroundings; null if there is no damage, or if that is nearly everything. */
export function damageRange(copies: readonly CopyView[]): AxisRange | null {
  const whole = wholeRange(copies);
  const damaged = copies.flatMap(({ files }) => files.filter(({ damage }) => damage !== null));
  if (whole === null || damaged.length === 0) return null;
  const { from, to } = rangeOf(damaged);
  const length = whole.to - whole.from;
  const around = Math.max((to - from) / 2, length / 200, 10);
  const range = { from: Math.max(whole.from, from - around), to: Math.min(whole.to, to + around) };
  return range.to - range.from < 0.8 * length ? range : null;
}

export function scaleOf({ from, to }: AxisRange, width: number): PositionScale {
  if (to <= from) return () => width / 2;
  return (position) => MARGIN_PX + ((position - from) / (to - from)) * (width - 2 * MARGIN_PX);
}

/** One file, or several neighbours that are too small to draw apart. `left` and `right` are in px. */
export interface FileShape {
  readonly files: [DataFileView, ...DataFileView[]];
  left: number;
  right: number;
}

export const isDamaged = ({ files }: FileShape): boolean => files[0].damage !== null;

/** Returns the visible logs, cut at the edges. A damaged log is never merged, and comes last so that it is on top. */
export function logShapes(files: readonly DataFileView[], x: PositionScale, width: number): FileShape[] {
  const shapes: FileShape[] = [];
  for (const file of files) {
    const [start, end] = [x(file.from.position), x(endOf(file))];
    if (file.kind !== 'log' || end < 0 || start > width) continue;
    const [left, right] = [Math.max(0, start), Math.min(width, end)];
    const last = shapes.at(-1);
    const isSmall = last !== undefined && last.right - last.left < LOG_PX;
    // Never merge across a visible hole.
    if (
      isSmall &&
      !isDamaged(last) &&
      file.damage === null &&
      left - last.right < 1 &&
      right - left < LOG_PX
    ) {
      last.files.push(file);
      last.right = Math.max(last.right, right);
    } else shapes.push({ files: [file], left, right });
  }
  for (const shape of shapes) shape.right = Math.max(shape.right, shape.left + LEAST_PX);
  return damagedLast(shapes);
}

/** Returns the visible snapshots. Of those that would overlap, only the first and the damaged ones get a marker. */
export function snapshotShapes(files: readonly DataFileView[], x: PositionScale, width: number): FileShape[] {
  const shapes: FileShape[] = [];
  for (const file of files) {
    const at = x(file.from.position);
    if (file.kind !== 'snapshot' || at < 0 || at > width) continue;
    const last = shapes.at(-1);
    if (last !== undefined && !isDamaged(last) && file.damage === null && at - last.left < SNAPSHOT_PX)
      last.files.push(file);
    else shapes.push({ files: [file], left: at, right: at });
  }
  return damagedLast(shapes);
}

const damagedLast = (shapes: FileShape[]): FileShape[] =>
  shapes.toSorted((a, b) => Number(isDamaged(a)) - Number(isDamaged(b)));

/** Returns the px at which a damaged shape breaks: after the copy's last readable transaction if that is in it. */
export function tearOf({ left, right }: FileShape, last: ZxidPoint | null, x: PositionScale): number {
  const at = last === null ? right : x(last.position + 1);
  return at >= left && at < right ? at : right;
}

/** Returns the position at which the newest copy ends; null if no copy can be read. */
export function newestEnd({ copies, newest }: Pick<FilesVerdict, 'copies' | 'newest'>): number | null {
  const copy = copies.find(({ name }) => name === newest);
  if (copy?.last == null) return null;
  const { position } = copy.last;
  const isInLog = copy.files.some((file) => file.kind === 'log' && file.to.position >= position);
  return position + (isInLog ? 1 : 0);
}

/** Returns the visible part, in px, that the newest copy has after the end of all files of this one; null if none. */
export function missingPart(
  files: readonly DataFileView[],
  end: number | null,
  x: PositionScale,
  width: number,
) {
  if (end === null) return null;
  const readable = files.filter(
    ({ kind, from, damage }) => damage === null || (kind === 'log' && from.position < end),
  );
  const left = Math.max(0, readable.length === 0 ? 0 : x(rangeOf(readable).to));
  const right = Math.min(width, x(end));
  return right - left < LEAST_PX ? null : { left, right };
}

/** Chooses marks of the axis whose labels neither overlap nor leave the drawing. */
export function ticksOf(points: readonly ZxidPoint[], x: PositionScale, width: number): ZxidPoint[] {
  const ticks: ZxidPoint[] = [];
  let free = 0;
  for (const mark of points) {
    const at = x(mark.position);
    if (at < free || at > width - 0.8 * TICK_PX) continue;
    ticks.push(mark);
    free = at + TICK_PX;
  }
  return ticks;
}

/** Estimates the width in px of a text of 12 px. Chinese characters are square. */
export function textWidth(text: string): number {
  return [...text].reduce((sum, char) => sum + (char > '\u2e7f' ? 12 : 7.2), 0);
}
