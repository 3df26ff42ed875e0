import type { MeasureText } from './drawing.ts';
import { RIGHT } from './free-space.ts';
import type { Twig } from './twig.ts';

/** Maximum distance between sibling leaves in the drawing of a subtree, px. */
const GAP_MAX = 34;
const GAP_MIN = 12;
/** Distance between adjacent leaves with different parents, as a multiple of the normal gap between siblings. */
const FAMILY_GAP = 1.8;
const PAD = 6;
/** Distance between unlabelled leaves of a drawn subtree, as a multiple of the normal gap between siblings. */
const MUTE_GAP = 0.6;
/** Minimum width of a column, px: enough for the label of the subtree that is drawn in it. */
const COLUMN_MIN = 96;

interface Tip {
  readonly twig: Twig;
  /** Horizontal position, in multiples of the gap between siblings. */
  readonly slot: number;
}

/** Returns the tips (leaf nodes) of a drawn subtree, from left to right. */
function tipsOf(plant: Twig): Tip[] {
  const tips: Tip[] = [];
  let slot = 0;
  let before: Twig | null = null;
  const walk = (twig: Twig, parent: Twig | null, above: Twig | null): void => {
    if (twig.children.length > 0) {
      for (const child of twig.children) walk(child, twig, parent);
      return;
    }
    const family = twig.isMute ? above : parent;
    if (tips.length > 0) slot += family !== before ? FAMILY_GAP : twig.isMute ? MUTE_GAP : 1;
    before = family;
    tips.push({ twig, slot });
  };
  walk(plant, null, null);
  return tips;
}

const lastSlot = (plant: Twig): number => tipsOf(plant).at(-1)?.slot ?? 0;

/**
 * Width needed to draw a subtree. `slots` is the distance from its first to its last leaf, in gaps between siblings.
 * `room` is the extra space for labels after the last leaf, px.
 */
export interface Need {
  readonly slots: number;
  readonly room: number;
}

export function needOf(plant: Twig, measure: MeasureText): Need {
  let room = 0;
  for (let twig = plant.children.at(-1); twig !== undefined; twig = twig.children.at(-1)) {
    if (twig.isMute) continue;
    const width = measure(twig.text);
    const isTip = twig.children.length === 0;
    room = Math.max(room, isTip ? width * RIGHT - 4 : 13 + width - 8 * lastSlot(twig));
  }
  return { slots: lastSlot(plant), room };
}

/**
 * Returns the column width of each plant (the drawing of one subtree), or null if the columns do not fit in `width`.
 */
export function columnWidths(needs: readonly Need[], width: number): number[] | null {
  const needed = (gap: number): number[] =>
    needs.map(({ slots, room }) => Math.max(COLUMN_MIN, 2 * PAD + room + gap * (slots + 1)));
  const sum = (widths: readonly number[]): number => widths.reduce((all, each) => all + each, 0);
  let gap = GAP_MAX;
  while (gap > GAP_MIN && sum(needed(gap)) > width) gap -= 0.5;
  const widths = needed(gap);
  if (sum(widths) > width) return null;
  const spare = (width - sum(widths)) / needs.length;
  return widths.map((each) => each + spare);
}

/** Returns the x position of each leaf of a drawn subtree, in px from the left edge of its column. */
export function tipPlaces(plant: Twig, width: number, { slots, room }: Need): Map<Twig, number> {
  const free = width - 2 * PAD - room;
  return new Map(tipsOf(plant).map(({ twig, slot }) => [twig, PAD + ((slot + 0.5) * free) / (slots + 1)]));
}
