import { arc } from 'd3-shape';
import type { Size } from '../ui/use-size.ts';
import { type Box, boxAround, distance, type Point, type Segment } from './geometry.ts';
import { type Label, type Measure, placeLabels } from './ring-labels.ts';

/** A member with its label texts, as input for the ring layout. */
export interface RingMember {
  readonly id: number;
  readonly isVoter: boolean;
  readonly leads: boolean;
  /** Whether the member is a voter (possibly the leader) that has every transaction the leader has committed. */
  readonly inStep: boolean;
  readonly name: string;
  readonly role: string;
  /** Extra line of the member's label, or null. It is dropped first when space is short. */
  readonly caption: string | null;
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
  readonly isSmall: boolean;
  readonly bodies: readonly Body[];
  /** SVG path of the thick arc that connects the synced voters; null without a leader. */
  readonly arc: string | null;
}

const RADII = { leader: 30, voter: 26, observer: 22 };
const SMALL_RADII = { leader: 19, voter: 16, observer: 14 };
/** Height in px below which the ring is drawn small and does not show the epoch. */
const SMALL = 330;
/** Minimum height of the small ring diagram at which the top member's label fits above the ring, px. */
const LABEL_ABOVE = 240;
/** Width in px below which the narrow layout applies: labels are under their discs, and observers under the ring. */
const NARROW = 480;

/**
 * Computes all positions: ring, members, arc and labels. The same members, size and text widths always give
 * the same result.
 */
export function ringLayout(members: readonly RingMember[], size: Size, measure: Measure): RingLayout {
  const voters = members.filter((member) => member.isVoter).sort((a, b) => a.id - b.id);
  const observers = members.filter((member) => !member.isVoter).sort((a, b) => a.id - b.id);
  const isSmall = size.height < SMALL;
  const radii = isSmall ? SMALL_RADII : RADII;
  const { centre, radius } = isSmall ? smallRingOf(size, observers.length) : ringOf(size, observers.length);
  const spots = [
    ...voters.map((member, index) =>
      voterSpot(member, index, voters.length, { centre, radius, size, radii }),
    ),
    ...observers.map((member, index) =>
      observerSpot(member, index, observers.length, voters.length, { centre, radius, size, radii }),
    ),
  ];
  const leader = spots.find((spot) => spot.member.leads);
  const edges: Segment[] = leader
    ? spots.filter((spot) => spot !== leader).map((spot) => ({ from: leader, to: spot }))
    : // Without a leader every member is linked to every other.
      spots.flatMap((from, index) => spots.slice(index + 1).map((to) => ({ from, to })));
  const epochBox: Box = boxAround(centre, 34);
  const labels = placeLabels(spots, {
    bounds: { left: 4, top: 4, right: size.width - 4, bottom: size.height - 4 },
    edges,
    blocked: isSmall ? [] : [epochBox],
    centre,
    radius,
    measure,
  });
  return {
    centre,
    radius,
    isSmall,
    bodies: spots.map(({ member, x, y, radius: own, angle }, index) => ({
      id: member.id,
      x,
      y,
      radius: own,
      angle,
      label: labels[index] as Label,
    })),
    arc: quorumArc(spots, voters.length, radius),
  };
}

export interface Spot extends Point {
  readonly member: RingMember;
  readonly radius: number;
  readonly angle: number;
}

function ringOf(size: Size, observers: number): { centre: Point; radius: number } {
  if (size.width < NARROW) {
    const below = observers > 0 ? 124 : 20;
    const radius = Math.max(50, Math.min(size.width / 2 - 84, (size.height - below - 150) / 2));
    return { centre: { x: size.width / 2, y: 84 + radius }, radius };
  }
  const beside = observers > 0 ? 208 : 170;
  const radius = Math.max(60, Math.min(size.width / 2 - beside, size.height / 2 - 76));
  return { centre: { x: size.width / 2 - (observers > 0 ? 54 : 0), y: size.height / 2 + 30 }, radius };
}

function smallRingOf(size: Size, observers: number): { centre: Point; radius: number } {
  // If there is enough height, place the label of the topmost member above its disc instead of on the ring.
  const [less, lower] = size.height < LABEL_ABOVE ? [46, 16] : [60, 34];
  const radius = Math.max(36, Math.min(size.height / 2 - less, size.width / 2 - 120));
  return { centre: { x: size.width / 2 - (observers > 0 ? 30 : 0), y: size.height / 2 + lower }, radius };
}

/** Dimensions of the ring drawing, from which the members' positions are computed. */
interface Ground {
  readonly centre: Point;
  readonly radius: number;
  readonly size: Size;
  readonly radii: typeof RADII;
}

const radians = (degrees: number): number => (degrees * Math.PI) / 180;

function voterSpot(member: RingMember, index: number, of: number, { centre, radius, radii }: Ground): Spot {
  const angle = -90 + (360 * index) / of;
  return {
    member,
    angle,
    radius: member.leads ? radii.leader : radii.voter,
    x: centre.x + radius * Math.cos(radians(angle)),
    y: centre.y + radius * Math.sin(radians(angle)),
  };
}

/**
 * Places an observer outside the ring, at an angle between two voters. The right side is filled first. On a narrow
 * page, observers are placed below the ring.
 */
function observerSpot(
  member: RingMember,
  index: number,
  of: number,
  voters: number,
  { centre, radius, size, radii }: Ground,
): Spot {
  const isSmall = radii === SMALL_RADII;
  if (size.width < NARROW && !isSmall) {
    const x = (size.width * (index + 1)) / (of + 1);
    return { member, angle: 90, radius: radii.observer, x, y: size.height - 106 };
  }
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
    radius: radii.observer,
    x: centre.x + (radius + (isSmall ? 74 : 112)) * Math.cos(radians(angle)),
    y: centre.y + (radius + 34) * Math.sin(radians(angle)),
  };
}

/** Returns the shortest arc that covers all synced voters, if one of them leads. */
function quorumArc(spots: readonly Spot[], voters: number, radius: number): string | null {
  const angles = spots
    .filter(({ member }) => member.isVoter && member.inStep)
    .map(({ angle }) => angle)
    .sort((a, b) => a - b);
  if (!spots.some(({ member }) => member.leads)) return null;
  // Find the widest gap between neighbouring synced voters. The arc to draw is the full circle minus that gap.
  let open = { after: angles.length - 1, width: (angles[0] ?? 0) + 360 - (angles.at(-1) ?? 0) };
  for (let index = 0; index + 1 < angles.length; index += 1) {
    const width = (angles[index + 1] as number) - (angles[index] as number);
    if (width > open.width) open = { after: index, width };
  }
  const start = angles[(open.after + 1) % angles.length] as number;
  const sweep = angles.length === voters && voters > 1 ? 360 : 360 - open.width;
  // d3 measures angles from the top.
  const from = radians(start + 90);
  return arc()({
    innerRadius: radius - 1.5,
    outerRadius: radius + 1.5,
    startAngle: from,
    endAngle: from + radians(sweep),
  });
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
