import type { Column, Mark, MeasureText, Size, Stem } from './drawing.ts';
import { type Flower, flowerOf } from './flower.ts';
import { FreeSpace } from './free-space.ts';
import { GROUND } from './small-plants.ts';

/** Space for the two-line label above the highest flower, px. */
const TOP = 74;
/** Font size of a label's second line, relative to the first. */
const SUB_SCALE = 11 / 12;
/** Minimum distance between a label and the stem or the edge of the plant's column, px. */
const GAP = 4;
/** Minimum distance between a label and the edge of the drawing, px. */
const EDGE = 4;
/** If the drawing is taller than this, its flowers (one per subtree) are scaled up, px. */
const NATURAL_HEIGHT = 520;
/** Height of a stem without flowers, as a share of the available height. */
const BARE_SHARE = 0.15;

/** A subtree that the Overview draws as a flower. The flower's plant represents the enclosing main subtree. */
export interface LargePart {
  readonly path: string;
  readonly text: string;
  /** Second line of the label: size, write rate or problem. */
  readonly sub: string;
  readonly znodes: number;
  readonly isOfClients: boolean;
  readonly writesPerSecond: number;
  readonly tone: Tone;
}

export type Tone = 'plain' | 'bad' | 'warn';

export interface LargePlant {
  readonly path: string;
  readonly znodes: number;
  readonly isClosed: boolean;
  readonly parts: readonly LargePart[];
}

export interface Head extends Mark {
  readonly flower: Flower;
  readonly part: LargePart;
}

export interface LargePlants {
  readonly stems: readonly Stem[];
  readonly marks: readonly Mark[];
  readonly heads: readonly Head[];
}

/**
 * Lays out the Overview's drawing of a large tree. Each main subtree is a stem, whose height is logarithmic in its
 * znode count. The subtrees within it are flowers: the largest on top, the others alternately left and right.
 */
export function largePlants(
  plants: readonly LargePlant[],
  columns: readonly Column[],
  { width, height }: Size,
  measure: MeasureText,
): LargePlants {
  const ground = height - GROUND;
  const stems: Stem[] = [];
  const marks: Mark[] = [];
  const heads: Omit<Head, 'name'>[] = [];
  const sizeOf = ({ znodes }: LargePlant): number => Math.log10(Math.max(znodes, 100)) - 2;
  const tallest = Math.max(1, ...plants.map(sizeOf));
  const scale = Math.min(1.3, Math.max(1, height / NATURAL_HEIGHT));
  for (const [at, plant] of plants.entries()) {
    const { x: left, width: room } = columns[at] as Column;
    const x = Math.round(left + room / 2);
    const share = plant.parts.length === 0 ? BARE_SHARE : 0.52 + (0.48 * sizeOf(plant)) / tallest;
    const tall = (ground - TOP) * share;
    const top = Math.round(ground - tall);
    stems.push({
      d: `M${x} ${ground}C${x - 5} ${ground - tall * 0.4} ${x + 5} ${ground - tall * 0.7} ${x} ${top}`,
      width: 1.6 + 1.1 * sizeOf(plant),
      look: plant.isClosed ? 'closed' : 'plain',
    });
    marks.push({
      path: plant.path,
      plant: plant.path,
      x,
      y: ground,
      shape: 'root',
      text: '',
      name: null,
      folded: 0,
    });
    for (const [index, part] of plant.parts.entries()) {
      const side = index === 0 ? 0 : index % 2 === 1 ? 1 : -1;
      const share = 0.8 - (index * 0.8 - 0.1) / plant.parts.length;
      const place = {
        x: Math.round(x + side * Math.min(58, room * 0.285)),
        y: index === 0 ? top : Math.round(ground - tall * share),
      };
      if (side !== 0) stems.push(branch(x, place, ground, part));
      const flower = flowerOf({ ...part, scale });
      heads.push({
        path: part.path,
        plant: plant.path,
        ...place,
        shape: 'flower',
        text: part.text,
        folded: 0,
        flower,
        part,
      });
    }
  }
  return { stems, marks, heads: withNames(heads, columns, width, measure) };
}

function branch(stem: number, { x, y }: { x: number; y: number }, ground: number, part: LargePart): Stem {
  const from = Math.min(ground - 8, y + 44);
  return {
    d: `M${stem} ${from}C${stem} ${from - 26} ${x} ${from - 14} ${x} ${y}`,
    width: 1 + 0.45 * Math.log10(Math.max(part.znodes, 2)),
    look: part.tone === 'bad' ? 'bad' : 'plain',
  };
}

/** Places the two-line label above each flower, within the column of its plant. */
function withNames(
  heads: readonly Omit<Head, 'name'>[],
  columns: readonly Column[],
  width: number,
  measure: MeasureText,
): Head[] {
  const free = new FreeSpace(width);
  for (const { x, y, flower, path } of heads) {
    free.take(x, y - flower.height / 2, flower.height / 2, path);
  }
  // Place the labels of subtrees with a problem first, then the others by size.
  const order = [...heads].sort(
    (a, b) =>
      Number(b.part.tone !== 'plain') - Number(a.part.tone !== 'plain') || b.part.znodes - a.part.znodes,
  );
  const names = new Map<string, Mark['name']>();
  for (const { x, y, flower, path, plant, part } of order) {
    const column = columns.find((each) => each.path === plant) as Column;
    const length = Math.max(measure(part.text), measure(part.sub) * SUB_SCALE);
    const half = length / 2 + GAP;
    // If the flower is left or right of the stem, keep its label on that side.
    const stem = Math.round(column.x + column.width / 2);
    const [left, right] = [Math.max(EDGE, column.x), Math.min(width - EDGE, column.x + column.width)];
    const [from, to] = [x <= stem ? left : stem, x >= stem ? right : stem];
    const inside = Math.min(Math.max(x, from + half), Math.max(from + half, to - half));
    const above = Math.round(y - flower.height - 9);
    const spots = [above, above - 8].map((lower) => ({ side: 'centre', x: inside, y: lower }) as const);
    const spot = free.place(spots, length, path, 2);
    names.set(path, spot);
  }
  return heads.map((head) => ({ ...head, name: names.get(head.path) ?? null }));
}
