import {
  type Box,
  boxAround,
  boxesOverlap,
  circleCrossesBox,
  crossesBox,
  isInside,
  type Point,
  type Segment,
} from './geometry.ts';
import type { Spot } from './ring-layout.ts';

/** Returns the width of a name in px. */
export type Measure = (text: string) => number;

/** A member's name, centred on `x`, with its baseline at `y` and its mode one line below. */
export interface Label extends Point {
  readonly text: string;
  /** Null if there is room only for the name. */
  readonly mode: string | null;
  readonly box: Box;
}

export interface LabelSpace {
  readonly bounds: Box;
  readonly edges: readonly Segment[];
  readonly blocked: readonly Box[];
  readonly centre: Point;
  readonly radius: number;
  readonly measure: Measure;
}

export const LINE_PX = 15;
/** Distance from the top of a line to its baseline, px. */
const BASE_PX = 12;
/** Room that a label keeps from the ring and from its member, px. */
const CLEAR_PX = 3;
/** The mode is written one size smaller than the name. */
const MODE_SCALE = 12 / 13;
/** Cost added to a label position for each overlap. A position that costs less than this touches only links. */
const COLLISION = 500;

/** Places the members' names, those of voters first. A label that does not fit loses its mode, then its beginning. */
export function placeLabels(spots: readonly Spot[], around: LabelSpace): Label[] {
  const order = spots
    .map((_, index) => index)
    .sort((a, b) => rank(spots[a] as Spot) - rank(spots[b] as Spot) || a - b);
  const discs = spots.map((spot) => boxAround(spot, spot.radius + 4));
  const placed = new Map<number, Label>();
  for (const index of order) {
    const spot = spots[index] as Spot;
    const taken = [
      ...around.blocked,
      ...discs.filter((_, other) => other !== index),
      ...[...placed.values()].map((label) => label.box),
    ];
    placed.set(index, bestLabel(spot, taken, around));
  }
  return spots.map((_, index) => placed.get(index) as Label);
}

const rank = ({ member }: Spot): number => Number(!member.isVoter);

function bestLabel(spot: Spot, taken: readonly Box[], around: LabelSpace): Label {
  const { name, role } = spot.member;
  for (let cut = -1; ; cut += 1) {
    const text = cut <= 0 ? name : `…${name.slice(cut + 1)}`;
    const options = candidates(spot, text, cut < 0 ? role : null, around).map((label, preference) => ({
      label,
      cost: preference + costOf(label, spot, taken, around),
    }));
    const { label, cost } = options.reduce((best, option) => (option.cost < best.cost ? option : best));
    if (cost < COLLISION || cut >= Math.max(0, name.length - 2)) return label;
  }
}

function costOf({ box }: Label, spot: Spot, taken: readonly Box[], around: LabelSpace): number {
  let cost = isInside(box, around.bounds) ? 0 : 2 * COLLISION;
  for (const other of taken) if (boxesOverlap(box, other)) cost += COLLISION;
  for (const edge of around.edges) if (crossesBox(edge, box)) cost += 40;
  if (circleCrossesBox(around.centre, around.radius + CLEAR_PX, box)) cost += COLLISION;
  // For a voter, prefer a label position outside the ring of members.
  const middle = { x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 };
  const isWithin = Math.hypot(middle.x - around.centre.x, middle.y - around.centre.y) < around.radius;
  return cost + (isWithin && spot.member.isVoter ? COLLISION : 0);
}

/** Returns the possible positions for a member's label. Those on the outer side of the ring come first. */
function candidates(
  spot: Spot,
  text: string,
  mode: string | null,
  { measure, centre, bounds }: LabelSpace,
): Label[] {
  const half = Math.max(measure(text), MODE_SCALE * measure(mode ?? '')) / 2 + CLEAR_PX;
  const height = mode === null ? LINE_PX : 2 * LINE_PX;
  const at = (x: number, y: number): Label => {
    const top = y - height / 2;
    return {
      text,
      mode,
      x,
      y: top + BASE_PX,
      box: { left: x - half, top, right: x + half, bottom: top + height },
    };
  };
  const side = spot.x >= centre.x - 1 ? 1 : -1;
  const pole = spot.y > centre.y ? 1 : -1;
  const reach = spot.radius + CLEAR_PX + height / 2;
  const within = (x: number): number =>
    Math.min(Math.max(x, bounds.left + half + 1), bounds.right - half - 1);
  const stacked = (y: number): Label[] =>
    [0, 0.5, 1].map((share) => at(within(spot.x + side * share * half), y));
  return [
    ...stacked(spot.y + pole * reach),
    at(spot.x + side * (spot.radius + CLEAR_PX + half), spot.y),
    ...[0.5, 1, 1.5].flatMap((lines) => stacked(spot.y + pole * (reach + lines * LINE_PX))),
    ...stacked(spot.y - pole * reach),
  ];
}
