import type { NameSpot } from './free-space.ts';

/**
 * A column of the Overview's tree drawing. It shows the subtree of one application (such as Kafka) as a plant, with a
 * label below.
 */
export interface Column {
  readonly path: string;
  readonly x: number;
  readonly width: number;
}

export interface Stem {
  readonly d: string;
  readonly width: number;
  readonly look: 'plain' | 'ephemeral' | 'closed' | 'bad';
}

/** A selectable point in the Overview's tree drawing: a znode, or a subtree of an application such as Kafka. */
export interface Mark {
  readonly path: string;
  /** Root path of the application (a subtree such as Kafka's) that this point belongs to. */
  readonly plant: string;
  readonly x: number;
  readonly y: number;
  readonly shape: 'root' | 'dot' | 'open' | 'leaf' | 'holder' | 'flower';
  readonly text: string;
  /** Position of the label; null if it does not fit, in which case it appears only on hover and focus. */
  readonly name: NameSpot | null;
  /** Number of children that are not drawn. */
  readonly folded: number;
}

export type MeasureText = (text: string) => number;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Returns the SVG path of a Bézier curve between two points that is vertical at both ends. */
export function curve(from: Pick<Mark, 'x' | 'y'>, to: Pick<Mark, 'x' | 'y'>): string {
  const middle = (from.y + to.y) / 2;
  return `M${from.x} ${from.y}C${from.x} ${middle} ${to.x} ${middle} ${to.x} ${to.y}`;
}

/** Lays out columns of the given widths from left to right. */
export function columnsOf(paths: readonly string[], widths: readonly number[]): Column[] {
  let x = 0;
  return paths.map((path, at) => {
    const width = widths[at] ?? 0;
    x += width;
    return { path, x: x - width, width };
  });
}
