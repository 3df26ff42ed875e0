import { MIDDLE, type NameSpot, RISE } from '../../../../src/pages/overview/plants/free-space.ts';

/** Extent of the letters above and below their baseline, px. */
const [ASCENT, DESCENT] = [8.4, 0.9];
/** Overlap that is tolerated between two znode labels, in px. */
const TOUCH = 0.5;

type Point = readonly [x: number, y: number];
type Box = readonly Point[];

/** Returns the corners of the rectangle around a znode label. */
export function boxOf({ side, x, y }: NameSpot, width: number): Box {
  const angle = side === 'rising' ? (-RISE * Math.PI) / 180 : 0;
  const left = side === 'left' ? -width : 0;
  const baseline = side === 'rising' ? 0 : MIDDLE;
  const corners: Box = [
    [left, baseline - ASCENT],
    [left + width, baseline - ASCENT],
    [left + width, baseline + DESCENT],
    [left, baseline + DESCENT],
  ];
  return corners.map(([dx, dy]) => [
    x + dx * Math.cos(angle) - dy * Math.sin(angle),
    y + dx * Math.sin(angle) + dy * Math.cos(angle),
  ]);
}

/** Returns true if two boxes do not overlap. Looks for a separating line parallel to a side of either box. */
export function isApart(a: Box, b: Box): boolean {
  return [a, b].some((box) =>
    box.some(([fromX, fromY], at) => {
      const [toX, toY] = box[(at + 1) % box.length] as Point;
      const length = Math.hypot(toX - fromX, toY - fromY);
      const along = (each: Box): number[] =>
        each.map(([x, y]) => (x * (toY - fromY) - y * (toX - fromX)) / length);
      const [ofA, ofB] = [along(a), along(b)];
      return Math.max(...ofA) <= Math.min(...ofB) + TOUCH || Math.max(...ofB) <= Math.min(...ofA) + TOUCH;
    }),
  );
}
