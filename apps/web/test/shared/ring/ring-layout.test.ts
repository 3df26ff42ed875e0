import { describe, expect, it } from 'vitest';
import { boxAround, boxesOverlap, circleCrossesBox, isInside } from '../../../src/shared/ring/geometry.ts';
import { type RingMember, ringLayout } from '../../../src/shared/ring/ring-layout.ts';
import type { Size } from '../../../src/shared/ui/layout/use-size.ts';

const measure = (text: string) => text.length * 7.2;

function members(voters: number, observers: number, leader = 2): RingMember[] {
  return Array.from({ length: voters + observers }, (_, index) => {
    const id = index + 1;
    const isVoter = index < voters;
    return {
      id,
      isVoter,
      leads: id === leader,
      name: isVoter ? `zk-${id}` : `zk-o${id}`,
      role: isVoter ? 'Follower' : 'Observer',
    };
  });
}

const SIZES: Size[] = [
  { width: 340, height: 560 },
  { width: 368, height: 210 },
  { width: 220, height: 280 },
];

describe('ensemble diagram', () => {
  it('places voters on the ring by server id from the top, and observers outside', () => {
    const { bodies, centre, radius } = ringLayout(members(3, 1), SIZES[0] as Size, measure);
    const reach = bodies.map(({ x, y }) => Math.round(Math.hypot(x - centre.x, y - centre.y)));
    expect(bodies.map(({ id, angle }) => [id, angle])).toEqual([
      [1, -90],
      [2, 30],
      [3, 150],
      [4, -30],
    ]);
    expect(reach.slice(0, 3).every((each) => Math.abs(each - radius) <= 1)).toBe(true);
    expect(reach[3]).toBeGreaterThan(radius + 30);
  });

  it.each(SIZES)('keeps long names whole and off the ring at $width px', (size) => {
    const pods = members(3, 0).map((each) => ({
      ...each,
      name: `zookeeper-${each.id}`,
    }));
    const { bodies, centre, radius } = ringLayout(pods, size, measure);
    expect(bodies.map(({ label }) => label.text)).toEqual(pods.map(({ name }) => name));
    expect(bodies.filter(({ label }) => circleCrossesBox(centre, radius, label.box))).toEqual([]);
  });

  for (const size of SIZES) {
    for (const [voters, observers] of [
      [1, 0],
      [3, 0],
      [3, 1],
      [3, 2],
      [4, 1],
      [5, 0],
      [5, 2],
      [7, 0],
    ] as const) {
      for (const leader of [0, 1, 2, 3]) {
        it(`shows every name: ${voters}+${observers} members, zk-${leader} leads, ${size.width} px`, () => {
          const { bodies, centre, radius } = ringLayout(members(voters, observers, leader), size, measure);
          const bounds = { left: 0, top: 0, right: size.width, bottom: size.height };
          for (const body of bodies) {
            expect(isInside(boxAround(body, body.radius), bounds)).toBe(true);
            expect(isInside(body.label.box, bounds)).toBe(true);
            expect(circleCrossesBox(centre, radius, body.label.box)).toBe(false);
            for (const other of bodies) {
              if (other === body) continue;
              expect(boxesOverlap(body.label.box, other.label.box), `${body.id} ${other.id}`).toBe(false);
              expect(boxesOverlap(body.label.box, boxAround(other, other.radius))).toBe(false);
            }
          }
        });
      }
    }
  }

  it.each([0, 1])('writes each mode below its name on a laptop, with %i observers', (observers) => {
    const { bodies, radius } = ringLayout(members(3, observers), { width: 286, height: 250 }, measure);
    expect(bodies.map(({ label }) => label.mode)).toEqual(members(3, observers).map(({ role }) => role));
    expect(radius).toBeGreaterThan(75);
  });

  it('has the same layout for the same members', () => {
    const size = SIZES[1] as Size;
    expect(ringLayout(members(5, 2), size, measure)).toEqual(ringLayout(members(5, 2), size, measure));
  });
});
