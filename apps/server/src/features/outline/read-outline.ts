import {
  OUTLINE_APPLICATIONS_MAX,
  OUTLINE_NODES_MAX,
  type OutlineApplication,
  type OutlineView,
  type RecipeView,
  type WriteSum,
} from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { divide, partsOf } from './choose-applications.ts';
import type { KnownNodes } from './plant/known-nodes.ts';
import type { Recency } from './plant/recency.ts';
import { recipeStateOf } from './recipe-state.ts';
import { readSmallTree } from './small-tree.ts';
import type { PartSize, TreeSource } from './tree-source.ts';

const BUSIEST_MAX = 3;
/**
 * Allowance for znodes that `srvr` counts but the outline omits: the root, which `srvr` counts twice, and the nodes in
 * /zookeeper.
 */
const UNDRAWN = 20;

type TimedSum = WriteSum & { readonly writtenAtMs: number | null };

/** The tree to outline, and what is known about it. */
export interface OutlineSources {
  readonly atMs: number;
  readonly known: KnownNodes;
  readonly recency: Recency;
  /** Total number of znodes; null if unknown. */
  readonly nodeCount: number | null;
  /** Returns a source of subtree sizes, for a tree that is too large to read completely. */
  readonly sizes: (known: KnownNodes) => Promise<TreeSource>;
  /** Whether the path is the root znode of a recognised system that uses ZooKeeper, such as Kafka. */
  readonly isApplication: (path: string) => boolean;
  readonly recipesBelow: (path: string) => readonly RecipeView[];
  /** Returns the write counts of the last minute below a path. The field is null if no data source reports writes. */
  readonly writes: ((path: string) => TimedSum | null) | null;
}

/** Builds a summary of the tree: its top-level subtrees (`applications`), with their sizes and write rates. */
export async function readOutline(sources: OutlineSources): Promise<OutlineView> {
  const { known, recency, nodeCount, sizes, isApplication, atMs } = sources;
  const isSmall = (nodeCount ?? 0) <= OUTLINE_NODES_MAX + UNDRAWN;
  const small = isSmall ? await readSmallTree(known, recency) : null;
  const source = small?.source ?? (await sizes(known));
  const { root, found, znodes, others } = await divide(source, isApplication, OUTLINE_APPLICATIONS_MAX);
  const applications = await Promise.all(found.map((each) => applicationOf(sources, source, each)));
  return {
    readAtMs: atMs,
    root,
    znodes,
    applications: applications.sort((a, b) => (a.path < b.path ? -1 : 1)),
    others: { ...others },
    nodes: small?.nodes.filter(({ path }) => path !== '/' && !isWithin(root, path)) ?? null,
    busiest: busiestOf(sources, applications),
  };
}

async function applicationOf(
  sources: OutlineSources,
  source: TreeSource,
  size: PartSize,
): Promise<OutlineApplication> {
  const parts = await partsOf(source, size);
  const sum = sumOf(sources, size.path);
  return {
    ...size,
    writes: totalOf(sum),
    pace: sum?.pace ?? [],
    writtenAtMs: sum?.writtenAtMs ?? null,
    parts: parts.map((part) => ({ ...part, writes: totalOf(sumOf(sources, part.path)) })),
    recipe: recipeStateOf(sources.recipesBelow(size.path)),
  };
}

/** Returns the write counts of the last minute below a path; null if writes are not reported. */
function sumOf({ writes }: OutlineSources, path: string): TimedSum | null {
  if (writes === null) return null;
  return writes(path) ?? { path, created: 0, deleted: 0, changed: 0, pace: [], writtenAtMs: null };
}

function busiestOf(
  { writes }: OutlineSources,
  applications: readonly OutlineApplication[],
): WriteSum[] | null {
  if (writes === null) return null;
  return applications
    .filter((each) => (each.writes ?? 0) > 0)
    .sort((a, b) => (b.writes ?? 0) - (a.writes ?? 0))
    .slice(0, BUSIEST_MAX)
    .flatMap(({ path }) => writes(path) ?? [])
    .map(({ writtenAtMs: _, ...sum }) => sum);
}

function totalOf(sum: WriteSum | null): number | null {
  return sum === null ? null : sum.created + sum.deleted + sum.changed;
}
