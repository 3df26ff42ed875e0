import type { OutlineApplication, OutlineView } from '@vivarium/contract';
import { isWithin } from '../../../shared/path.ts';
import { type Column, columnsOf, type Mark, type MeasureText, type Size, type Stem } from './drawing.ts';
import { type Head, type LargePart, largePlants } from './large-plants.ts';
import type { Need } from './small-columns.ts';
import { GROUND, smallPlants } from './small-plants.ts';

/** Width of the drawing of one top-level subtree, px. Applies to large trees, where single znodes are not drawn. */
const PLANT_WIDTH = 170;
/** Width of the patch of grass that represents all top-level subtrees that do not fit into the drawing, px. */
const GRASS_WIDTH = 94;
const BLADES_MIN = 3;
const BLADES_MAX = 9;

export interface Arrangement {
  readonly columns: readonly Column[];
  readonly stems: readonly Stem[];
  readonly marks: readonly (Mark | Head)[];
  /** Top-level subtrees that did not fit into the drawing. They are shown together as a patch of grass. */
  readonly others: { readonly count: number; readonly znodes: number | null };
}

export interface ArrangeOptions {
  readonly size: Size;
  readonly measure: MeasureText;
  /** Largest width that the drawing of each top-level subtree has needed so far. Used only when the tree is small. */
  readonly widest: Map<string, Need>;
  /** Paths that need attention. If not all top-level subtrees fit, those that contain such a path are preferred. */
  readonly troubled: readonly string[];
  /**
   * Top-level paths of recognised systems, such as Kafka. These subtrees are preferred if not all subtrees fit and
   * their sizes are unknown.
   */
  readonly recognised: readonly string[];
  readonly partsOf: (application: OutlineApplication) => readonly LargePart[];
}

/**
 * Lays out as many top-level subtrees as fit, each drawn as a plant. If the tree is small, a plant shows every znode;
 * if it is large, a plant shows only subtrees.
 */
export function arrange(outline: OutlineView, options: ArrangeOptions): Arrangement {
  return (outline.nodes === null ? null : arrangeSmall(outline, options)) ?? arrangeLarge(outline, options);
}

function arrangeSmall(outline: OutlineView, options: ArrangeOptions): Arrangement | null {
  const { size, measure, widest } = options;
  for (let count = outline.applications.length; count > 0; count -= 1) {
    const chosen = choose(outline, count, options);
    const others = othersOf(outline, chosen);
    const room = { ...size, width: size.width - (others.count > 0 ? GRASS_WIDTH : 0) };
    const roots = chosen.map(({ path }) => path);
    const drawn = smallPlants(outline.nodes ?? [], roots, room, measure, widest);
    if (drawn !== null) return withGrass(drawn, others, size);
    // Give up if not even half of the top-level subtrees fit. The caller then uses the more compact layout for large
    // trees, which does not draw single znodes.
    if (count <= outline.applications.length / 2) return null;
  }
  return null;
}

function arrangeLarge(outline: OutlineView, options: ArrangeOptions): Arrangement {
  const { size, measure, partsOf } = options;
  const fitting = Math.floor(size.width / PLANT_WIDTH);
  const isCrowded = outline.applications.length > fitting || outline.others.count > 0;
  const count = Math.max(1, isCrowded ? Math.floor((size.width - GRASS_WIDTH) / PLANT_WIDTH) : fitting);
  const chosen = choose(outline, count, options);
  const others = othersOf(outline, chosen);
  const width = size.width - (others.count > 0 ? GRASS_WIDTH : 0);
  const columns = columnsOf(
    chosen.map(({ path }) => path),
    chosen.map(() => width / chosen.length),
  );
  const plants = chosen.map((application) => ({
    path: application.path,
    znodes: application.znodes ?? application.children + 1,
    isClosed: application.isClosed,
    parts: partsOf(application),
  }));
  const { stems, marks, heads } = largePlants(plants, columns, { ...size, width }, measure);
  const inOrder = chosen.flatMap(({ path }) => [
    ...marks.filter(({ plant }) => plant === path),
    ...heads.filter(({ plant }) => plant === path).toReversed(),
  ]);
  return withGrass({ columns, stems, marks: inOrder }, others, size);
}

/**
 * Picks the top-level subtrees to draw: those with a problem, then the largest. The result is ordered by name, so that
 * nothing moves when sizes change.
 */
function choose(
  { applications }: OutlineView,
  count: number,
  { troubled, recognised }: Pick<ArrangeOptions, 'troubled' | 'recognised'>,
): readonly OutlineApplication[] {
  if (applications.length <= count) return applications;
  const hasTrouble = ({ path }: OutlineApplication) => troubled.some((each) => isWithin(each, path));
  const isSized = applications.every(({ znodes }) => znodes !== null);
  const rankOf = (each: OutlineApplication) =>
    hasTrouble(each) ? 2 : Number(!isSized && recognised.includes(each.path));
  const order = [...applications].sort(
    (a, b) => rankOf(b) - rankOf(a) || (b.znodes ?? b.children) - (a.znodes ?? a.children),
  );
  const chosen = new Set(order.slice(0, count));
  return applications.filter((each) => chosen.has(each));
}

function othersOf({ applications, others }: OutlineView, chosen: readonly OutlineApplication[]) {
  const left = applications.filter((each) => !chosen.includes(each));
  const znodes = left.reduce((sum, each) => sum + (each.znodes ?? Number.NaN), others.znodes ?? Number.NaN);
  return { count: others.count + left.length, znodes: Number.isNaN(znodes) ? null : znodes };
}

function withGrass(
  drawn: Omit<Arrangement, 'others'>,
  others: Arrangement['others'],
  { width, height }: Size,
): Arrangement {
  if (others.count === 0) return { ...drawn, others };
  const ground = height - GROUND;
  const blades = Math.min(BLADES_MAX, Math.max(BLADES_MIN, others.count));
  const stems = Array.from({ length: blades }, (_, at): Stem => {
    const lean = (at - (blades - 1) / 2) * 1.6;
    const x = width - GRASS_WIDTH / 2 + (at - (blades - 1) / 2) * 8;
    const tall = 34 - 2 * at;
    return { d: `M${x} ${ground}q0 ${-tall * 0.6} ${lean} ${-tall}`, width: 1.4, look: 'plain' };
  });
  const grass = { path: '', x: width - GRASS_WIDTH, width: GRASS_WIDTH };
  return { ...drawn, columns: [...drawn.columns, grass], stems: [...drawn.stems, ...stems], others };
}
