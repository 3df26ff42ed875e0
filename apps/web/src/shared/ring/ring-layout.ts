import type { Size } from '../ui/layout/use-size.ts';
import { type Box, distance, type Point, type Segment } from './geometry.ts';
import { type Label, type Measure, placeLabels } from './ring-labels.ts';

/** A member with its label texts, as input for the ring layout. */
export interface RingMember {
  readonly id: number;
  readonly isVoter: boolean;
  readonly leads: boolean;
  readonly name: string;
  readonly role: string;
}

export interface Body extends Point {
  readonly id: number;
  readonly radius: number;
  /** Degrees clockwise; 0 is on the right. */
  readonly angle: number;
  readonly label: Label;
}

export interface RingLayout {
  readonly centre: Point;
  readonly radius: number;
  readonly bodies: readonly Body[];
}

const RADII = { voter: 20, observer: 15 };
/** Room for the names beside and above the ring, and the distance of an observer from it, px. */
const ROOM = { beside: 50, above: 60, observer: 36 };
const RING_RADIUS = { min: 50, max: 140 };

/** Returns the area in the middle of the ring in which the epoch is written. */
export const epochBox = ({ x, y }: Point): Box => ({
  left: x - 30,
  top: y - 9,
  right: x + 30,
  bottom: y + 9,
});

/**
 * Computes all positions: ring, members and labels. The same members, size and text widths always give
 * the same result.
 */
export function ringLayout(members: readonly RingMember[], size: Size, measure: Measure): RingLayout {
  const voters = members.filter((member) => member.isVoter).sort((a, b) => a.id - b.id);
  const observers = members.filter((member) => !member.isVoter).sort((a, b) => a.id - b.id);
  const { centre, radius } = ringOf(size, voters.length, observers.length);
  const spots = [
    ...voters.map((member, index) => voterSpot(member, index, voters.length, { centre, radius })),
    ...observers.map((member, index) =>
      observerSpot(member, index, observers.length, voters.length, { centre, radius }),
    ),
  ];
  const leader = spots.find((spot) => spot.member.leads);
  const edges: Segment[] = leader
    ? spots.filter((spot) => spot !== leader).map((spot) => ({ from: leader, to: spot }))
    : // Without a leader every member is linked to every other.
      spots.flatMap((from, index) => spots.slice(index + 1).map((to) => ({ from, to })));
  const labels = placeLabels(spots, {
    bounds: { left: 4, top: 4, right: size.width - 4, bottom: size.height - 4 },
    edges,
    blocked: [epochBox(centre)],
    centre,
    radius,
    measure,
  });
  return {
    centre,
    radius,
    bodies: spots.map(({ member, x, y, radius: own, angle }, index) => ({
      id: member.id,
      x,
      y,
      radius: own,
      angle,
      label: labels[index] as Label,
    })),
  };
}

export interface Spot extends Point {
  readonly member: RingMember;
  readonly radius: number;
  readonly angle: number;
}

function ringOf({ width, height }: Size, voters: number, observers: number): RingDimensions {
  const beside = ROOM.beside + (observers > 0 ? ROOM.observer / 3 : 0);
  // With an odd number of voters, none is at the very bottom, which leaves room for a larger ring.
  const lowest = voters % 2 === 0 ? 1 : Math.max(0, Math.cos(Math.PI / voters));
  const upright = Math.min((height - 2 * ROOM.above) / (1 + lowest), (height - ROOM.above - 4) / 2);
  const radius = Math.max(RING_RADIUS.min, Math.min(width / 2 - beside, upright, RING_RADIUS.max));
  const below = Math.max(radius + 4, lowest * radius + ROOM.above);
  return { centre: { x: width / 2, y: (height + radius + ROOM.above - below) / 2 }, radius };
}

/** Dimensions of the ring drawing, from which the members' positions are computed. */
interface RingDimensions {
  readonly centre: Point;
  readonly radius: number;
}

const radians = (degrees: number): number => (degrees * Math.PI) / 180;

function voterSpot(member: RingMember, index: number, of: number, { centre, radius }: RingDimensions): Spot {
  const angle = -90 + (360 * index) / of;
  return {
    member,
    angle,
    radius: RADII.voter,
    x: centre.x + radius * Math.cos(radians(angle)),
    y: centre.y + radius * Math.sin(radians(angle)),
  };
}

/**
 * Places an observer outside the ring, at an angle between two voters. The right side is filled first.
 */
function observerSpot(
  member: RingMember,
  index: number,
  of: number,
  voters: number,
  { centre, radius }: RingDimensions,
): Spot {
  const gaps = Array.from({ length: Math.max(1, voters) }, (_, gap) => -90 + (360 * (gap + 0.5)) / voters)
    .filter((angle) => Math.abs(Math.cos(radians(angle))) > 0.3)
    .sort((a, b) => Math.cos(radians(b)) - Math.cos(radians(a)));
  const angles = gaps.length === 0 ? [0, 180] : gaps;
  const gap = angles[index % angles.length] as number;
  const layer = Math.floor(index / angles.length);
  const layers = Math.ceil(of / angles.length);
  const angle = gap + (layer - (layers - 1) / 2) * 26;
  return {
    member,
    angle,
    radius: RADII.observer,
    x: centre.x + (radius + ROOM.observer) * Math.cos(radians(angle)),
    y: centre.y + (radius + ROOM.observer) * Math.sin(radians(angle)),
  };
}

/**
 * Returns the line between the edges of two members' discs. The line is shifted `asidePx` to the left, as seen when
 * moving from `from` to `to`.
 */
export function linkLine(from: Body, to: Body, asidePx = 0): Segment {
  const length = Math.max(1, distance(from, to));
  const ux = (to.x - from.x) / length;
  const uy = (to.y - from.y) / length;
  const start = from.radius + 5;
  const end = to.radius + 5;
  const shift = { x: uy * asidePx, y: -ux * asidePx };
  return {
    from: { x: from.x + ux * start + shift.x, y: from.y + uy * start + shift.y },
    to: { x: to.x - ux * end + shift.x, y: to.y - uy * end + shift.y },
  };
}
