import { memoizeRecent } from '../../../shared/memoize-recent.ts';
import type { Branch } from './branches.ts';

/** Lengths in px. */
export const ROW_MIN = 24;
export const LINK = 30;
export const LABEL_MIN = 110;
const LINK_MAX = 96;
const CARD = 224;
/** A card whose name has more characters is wide, so that its kind fits beside the name. */
const CARD_CHARS = 8;
const WIDE_CARD = 296;
const CHAR = 7.2;
/** Room for a label's glyph and padding. */
const GLYPH = 24;
/** Longer names of open branches are shortened in the middle. */
export const CHARS_MAX = 30;

/** A branch with its place. `x` and `width` are in px, `row` is the position of its centre in rows. */
export interface PositionedBranch {
  readonly branch: Branch;
  readonly parent: PositionedBranch | null;
  readonly depth: number;
  readonly x: number;
  readonly width: number;
  readonly row: number;
  /** Distance of `row` from the top of the rows that the branch and its descendants take. */
  readonly offset: number;
}

/** Returns the number of rows that a branch and its descendants take. */
export function heightOf(branch: Branch): number {
  return Math.max(branch.rows, heightBelow(branch));
}

function heightBelow({ children }: Branch): number {
  return children.reduce((sum, child) => sum + heightOf(child), 0);
}

const cellsOf = memoizeRecent((label) =>
  [...label].slice(0, CHARS_MAX).reduce((sum, char) => sum + (char > '\u2e80' ? 2 : 1), 0),
);

function widthOf({ label, rows, kind }: Branch): number {
  if (rows > 1) return label.length > CARD_CHARS ? WIDE_CARD : CARD;
  return Math.ceil((cellsOf(label) + (kind === 'group' ? 5 : 0)) * CHAR) + GLYPH;
}

/**
 * Lays a tree out from left to right, parents first. Siblings share no row, so labels cannot overlap. A parent is
 * centred beside its children, unless it has a place in `retained`.
 */
export function layOut(
  tree: Branch,
  link = LINK,
  retained: readonly PositionedBranch[] = [],
): PositionedBranch[] {
  const offsets = new Map(retained.map(({ branch, offset }) => [branch.id, offset]));
  const placed: PositionedBranch[] = [];
  const placeBranch = (branch: Branch, parent: PositionedBranch | null, top: number): number => {
    const below = heightBelow(branch);
    const height = Math.max(branch.rows, below);
    if (branch.kind === 'gap') return height;
    const wanted = offsets.get(branch.id) ?? height / 2;
    const offset = Math.max(branch.rows / 2, Math.min(wanted, height - branch.rows / 2));
    const x = parent === null ? 0 : parent.x + parent.width + link;
    const depth = parent === null ? 0 : parent.depth + 1;
    const own = { branch, parent, depth, x, width: widthOf(branch), row: top + offset, offset };
    placed.push(own);
    // Centre children that take fewer rows than the card of their parent.
    let next = top + (height - below) / 2;
    for (const child of branch.children) next += placeBranch(child, own, next);
    return height;
  };
  placeBranch(tree, null, 0);
  return placed;
}

/** Returns the length of the links with which a tree fills `paneWidth`. */
export function linkFor(tree: Branch, paneWidth: number): number {
  const spare = layOut(tree)
    .slice(1)
    .map(({ x, width, depth, branch }) => {
      // Leave room for the first child of a znode that has none yet.
      const wanted = Math.max(width + LINK + LABEL_MIN, branch.label.length * CHAR + GLYPH);
      return (paneWidth - x - wanted) / depth;
    });
  return LINK + Math.max(0, Math.floor(Math.min(LINK_MAX - LINK, ...spare)));
}

/**
 * Returns `current` with every branch in the rows that it had `before`. A deleted znode leaves a gap, which the next one
 * fills. A znode that finds no gap moves the others, unless `onWaiting` is given: then it is reported and left out.
 */
export function keepPlaces(before: Branch, current: Branch, onWaiting?: (count: number) => void): Branch {
  if (before.id !== current.id || !before.isOpen || !current.isOpen) return current;
  const earlier = new Map(before.children.map((child) => [child.id, child]));
  const present = current.children.map((child) => {
    const old = earlier.get(child.id);
    return old === undefined ? child : keepPlaces(old, child, onWaiting);
  });
  const added = present.filter(({ id }) => !earlier.has(id));
  const children = before.children.map((old): Branch => {
    const same = present.find(({ id }) => id === old.id);
    if (same !== undefined) return same;
    const rows = heightOf(old);
    const index = added.findIndex((each) => heightOf(each) === rows);
    const [successor] = index === -1 ? [] : added.splice(index, 1);
    return successor ?? { ...old, kind: 'gap', rows, children: [] };
  });
  const isFirstChild = children.length === 0 && heightOf(current) === current.rows;
  if (isFirstChild || (added.length > 0 && onWaiting === undefined)) return { ...current, children: present };
  onWaiting?.(added.length);
  return { ...current, children };
}
