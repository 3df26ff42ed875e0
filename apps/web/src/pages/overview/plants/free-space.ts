const CELL = 32;
/** Half the height of a label, px. */
const HALF_LINE = 7;
const STEP = 7;
/** Distance from each end of a label to the centre of the nearest disc, px. Collision checks use a chain of discs. */
const INSET = 5;
/** Line height of a label, px. */
export const LINE = 12;
/** Distance from a label's baseline up to its vertical centre, px. */
export const MIDDLE = 4;
/** Minimum distance between a label and the edge of the drawing, px. */
const MARGIN = 4;

interface Disc {
  readonly x: number;
  readonly y: number;
  readonly r: number;
  /** Path of the znode that this disc belongs to. That znode's own label may overlap the disc. */
  readonly owner: string | null;
}

/** Angle of slanted labels, degrees. The steeper the labels, the closer together znodes can be drawn. */
export const RISE = 55;
/** Width and height of a slanted label, as fractions of its length. */
export const [RIGHT, UP] = [Math.cos((RISE * Math.PI) / 180), Math.sin((RISE * Math.PI) / 180)];

/**
 * Placement of a label relative to its anchor point. `rising` is slanted, with its baseline starting at the point; the
 * others are horizontal and vertically centred on it.
 */
export type NameSide = 'rising' | 'right' | 'left' | 'centre';

export interface NameSpot {
  readonly side: NameSide;
  readonly x: number;
  readonly y: number;
}

/** Collision detection for labels. Shapes are modelled as chains of discs, which also fit slanted labels closely. */
export class FreeSpace {
  readonly #width: number;
  readonly #cells = new Map<string, Disc[]>();

  constructor(width: number) {
    this.#width = width;
  }

  /** Marks a disc of radius `r` as occupied. */
  take(x: number, y: number, r: number, owner: string | null = null): void {
    const key = `${Math.floor(x / CELL)} ${Math.floor(y / CELL)}`;
    const cell = this.#cells.get(key);
    const disc = { x, y, r, owner };
    if (cell === undefined) this.#cells.set(key, [disc]);
    else cell.push(disc);
  }

  /**
   * Reserves and returns the first of `spots` where a label fits; null if there is none. A multi-line label extends
   * upwards from its spot.
   */
  place(spots: readonly NameSpot[], width: number, owner: string, lines = 1): NameSpot | null {
    const pointsOf = (spot: NameSpot): [number, number][] =>
      Array.from({ length: lines }, (_, line) => ({ ...spot, y: spot.y - line * LINE })).flatMap((each) =>
        chainOf(each, width),
      );
    const spot = spots.find((each) => pointsOf(each).every(([x, y]) => this.#isFree(x, y, owner)));
    if (spot === undefined) return null;
    for (const [x, y] of pointsOf(spot)) this.take(x, y, HALF_LINE, owner);
    return spot;
  }

  #isFree(x: number, y: number, owner: string): boolean {
    if (x < MARGIN || x > this.#width - MARGIN || y < HALF_LINE) return false;
    const column = Math.floor(x / CELL);
    const row = Math.floor(y / CELL);
    for (let dx = -1; dx <= 1; dx += 1)
      for (let dy = -1; dy <= 1; dy += 1)
        for (const disc of this.#cells.get(`${column + dx} ${row + dy}`) ?? [])
          if (disc.owner !== owner && Math.hypot(disc.x - x, disc.y - y) < disc.r + HALF_LINE) return false;
    return true;
  }
}

/** Returns points along the centre line of a label. */
function chainOf({ side, x, y }: NameSpot, width: number): [number, number][] {
  const count = Math.max(2, Math.ceil(width / STEP));
  const inner = Math.max(0, width - 2 * INSET);
  return Array.from({ length: count + 1 }, (_, at): [number, number] => {
    const along = INSET + (at * inner) / count;
    if (side === 'rising') return [x + along * RIGHT - MIDDLE * UP, y - along * UP - MIDDLE * RIGHT];
    if (side === 'centre') return [x - width / 2 + along, y];
    return [side === 'left' ? x - along : x + along, y];
  });
}
