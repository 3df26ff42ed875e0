import type { PlantNode } from '@vivarium/contract';
import {
  type Column,
  columnsOf,
  curve,
  type Mark,
  type MeasureText,
  type Size,
  type Stem,
} from './drawing.ts';
import { FreeSpace, type NameSpot } from './free-space.ts';
import { columnWidths, type Need, needOf, tipPlaces } from './small-columns.ts';
import { type Twig, twigsOf } from './twig.ts';

/** Space at the top of the drawing for the slanted labels of the topmost znodes, px. */
const TOP = 84;
const LEVEL_MAX = 104;
export const GROUND = 10;
/** Limits on the number of leaves per parent, tried in order until the drawing fits. */
const SIBLINGS = [Number.POSITIVE_INFINITY, 24, 16, 12, 8, 6, 4, 3, 2];
const CURVE_STEPS = 14;

export interface SmallPlants {
  readonly columns: readonly Column[];
  readonly stems: readonly Stem[];
  readonly marks: readonly Mark[];
}

interface Placed {
  readonly twig: Twig;
  readonly depth: number;
  readonly plant: string;
  x: number;
  y: number;
}

/**
 * Draws every znode of a small tree. Each subtree in `roots` is drawn as a plant. Returns null if the plants do not fit
 * side by side. `widest` stores each plant's largest width so far, so that plants do not move whenever a znode is added
 * or removed.
 */
export function smallPlants(
  nodes: readonly PlantNode[],
  roots: readonly string[],
  size: Size,
  measure: MeasureText,
  widest: Map<string, Need>,
): SmallPlants | null {
  for (const most of SIBLINGS) {
    const plants = twigsOf(nodes, roots, most);
    const now = plants.map((plant) => needOf(plant, measure));
    const kept = plants.map(({ node }, at) => widestOf(now[at] as Need, widest.get(node.path)));
    // Use each subtree's largest width so far (`kept`). If those widths do not fit, use the current ones.
    const needs = columnWidths(kept, size.width) === null ? now : kept;
    const widths = columnWidths(needs, size.width);
    if (widths === null) continue;
    for (const [at, { node }] of plants.entries()) widest.set(node.path, needs[at] as Need);
    const columns = columnsOf(
      plants.map(({ node }) => node.path),
      widths,
    );
    return { columns, ...draw(plants, columns, needs, size, measure) };
  }
  return null;
}

/**
 * Returns the larger of two width requirements for drawing a subtree. The one with more `slots` (gaps between sibling
 * nodes) wins, because extra gaps also leave space for labels. On a tie, the one with more `room` (px for labels) wins.
 */
function widestOf(now: Need, before: Need = now): Need {
  if (now.slots !== before.slots) return now.slots > before.slots ? now : before;
  return now.room > before.room ? now : before;
}

function draw(
  plants: readonly Twig[],
  columns: readonly Column[],
  needs: readonly Need[],
  { width, height }: Size,
  measure: MeasureText,
): Omit<SmallPlants, 'columns'> {
  const ground = height - GROUND;
  const placed: Placed[] = [];
  const stems: Stem[] = [];
  const free = new FreeSpace(width);
  for (const [at, plant] of plants.entries()) {
    const column = columns[at] as Column;
    const tips = tipPlaces(plant, column.width, needs[at] as Need);
    const level = Math.min(LEVEL_MAX, (ground - TOP) / Math.max(1, depthOf(plant)));
    const place = (twig: Twig, depth: number): Placed => {
      const each: Placed = { twig, depth, plant: column.path, x: 0, y: Math.round(ground - depth * level) };
      placed.push(each);
      const children = twig.children.map((child) => place(child, depth + 1));
      const ends = [children[0]?.x, children.at(-1)?.x];
      each.x = Math.round(
        ends[0] === undefined ? column.x + (tips.get(twig) ?? 0) : (ends[0] + (ends[1] ?? ends[0])) / 2,
      );
      free.take(each.x, each.y - 2, 5, twig.node.path);
      for (const child of children) {
        stems.push(stemOf(each, child));
        takeCurve(free, each, child);
      }
      return each;
    };
    place(plant, 0);
  }
  const names = namesOf(placed, free, measure);
  const marks = placed.map(({ twig, depth, plant, x, y }) => ({
    path: twig.node.path,
    plant,
    x,
    y,
    shape: shapeOf(twig.node, depth),
    text: twig.text,
    name: names.get(twig) ?? null,
    folded: twig.folded,
  }));
  return { stems, marks };
}

const depthOf = ({ children }: Twig): number =>
  children.length === 0 ? 0 : 1 + Math.max(...children.map(depthOf));

function stemOf(from: Placed, to: Placed): Stem {
  const { kind, isClosed } = to.twig.node;
  return {
    d: curve(from, to),
    width: kind === 'ephemeral' ? 1.3 : Math.max(1.2, 3.2 - from.depth * 0.55),
    look: kind === 'ephemeral' ? 'ephemeral' : isClosed ? 'closed' : 'plain',
  };
}

/**
 * Marks the curve between two znodes as occupied, so that labels avoid it. A znode's own label may overlap the part of
 * the curve near that znode.
 */
function takeCurve(free: FreeSpace, from: Placed, to: Placed): void {
  const middle = (from.y + to.y) / 2;
  for (let step = 1; step < CURVE_STEPS; step += 1) {
    const t = step / CURVE_STEPS;
    const u = 1 - t;
    const [a, b, c, d] = [u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t];
    const x = (a + b) * from.x + (c + d) * to.x;
    const y = a * from.y + (b + c) * middle + d * to.y;
    free.take(x, y, 1, t < 0.4 ? from.twig.node.path : t > 0.9 ? to.twig.node.path : null);
  }
}

/**
 * Places the labels that fit. Znodes with children are labelled first, because a child's name makes little sense
 * without its parent's name.
 */
function namesOf(placed: readonly Placed[], free: FreeSpace, measure: MeasureText): Map<Twig, NameSpot> {
  const names = new Map<Twig, NameSpot>();
  const isBranch = ({ twig }: Placed): number => Number(twig.children.length > 0);
  const wishes = placed
    .filter(({ twig, depth }) => depth > 0 && !twig.isMute)
    .sort((a, b) => isBranch(b) - isBranch(a) || a.depth - b.depth);
  for (const each of wishes) {
    const spot = free.place(spotsOf(each), measure(each.twig.text), each.twig.node.path);
    if (spot !== null) names.set(each.twig, spot);
  }
  return names;
}

function spotsOf({ twig, x, y }: Placed): NameSpot[] {
  if (twig.children.length === 0) return [{ side: 'rising', x: x + 5, y: y - 18 }];
  return [
    { side: 'right', x: x + 11, y },
    { side: 'left', x: x - 11, y },
    { side: 'right', x: x + 9, y: y - 19 },
  ];
}

function shapeOf({ kind, holds }: PlantNode, depth: number): Mark['shape'] {
  if (depth === 0) return 'root';
  if (kind === 'ephemeral') return holds ? 'holder' : 'leaf';
  // Draw nodes that the server may delete by itself, such as containers and TTL nodes, as open circles.
  return kind === 'persistent' ? 'dot' : 'open';
}
