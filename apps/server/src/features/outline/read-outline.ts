import {
  OUTLINE_APPLICATIONS_MAX,
  OUTLINE_NODES_MAX,
  type OutlineApplication,
  type OutlineView,
  type RecipeView,
  type WriteSum,
} from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { OWN_NODES, partsOf, splitByApplication } from './choose-applications.ts';
import type { NodeCache } from './node-cache.ts';
import type { RecencyTracker } from './recency.ts';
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

/** The writes of the last minute. */
interface CountedWrites {
  /** Returns the writes at and below a path. */
  of(path: string): TimedSum | null;
  /** Returns the current rate of those writes. */
  perMinute(path: string): number;
  /** Returns the children of a path for which `of` has counts. */
  below(path: string): readonly string[];
  /** Whether a part of the minute was not watched. */
  readonly isPartial: boolean;
}

/** The tree to outline, and what is known about it. */
export interface OutlineSources {
  readonly atMs: number;
  readonly known: NodeCache;
  readonly recency: RecencyTracker;
  /** Total number of znodes; null if unknown. */
  readonly nodeCount: number | null;
  /** Returns a source of subtree sizes, for a tree that is too large to read completely. */
  readonly sizes: (nodeCache: NodeCache) => Promise<TreeSource>;
  /** Whether the path is the root znode of a recognised system that uses ZooKeeper, such as Kafka. */
  readonly isApplication: (path: string) => boolean;
  readonly recipesBelow: (path: string) => readonly RecipeView[];
  /** Null if no data source reports writes. */
  readonly writes: CountedWrites | null;
}

/** Builds a summary of the tree: its top-level subtrees (`applications`), with their sizes and write rates. */
export async function readOutline(sources: OutlineSources): Promise<OutlineView> {
  const { known, recency, nodeCount, sizes, isApplication, atMs, writes } = sources;
  const isSmall = (nodeCount ?? 0) <= OUTLINE_NODES_MAX + UNDRAWN;
  const small = isSmall ? await readSmallTree(known, recency) : null;
  const source = small?.source ?? (await sizes(known));
  const { root, found, znodes, others } = await splitByApplication(
    source,
    isApplication,
    OUTLINE_APPLICATIONS_MAX,
  );
  const applications = await Promise.all(found.map((each) => applicationOf(sources, source, each)));
  return {
    readAtMs: atMs,
    root,
    znodes,
    applications: applications.sort((a, b) => (a.path < b.path ? -1 : 1)),
    others: { ...others },
    nodes: small?.nodes.filter(({ path }) => path !== '/' && !isWithin(root, path)) ?? null,
    busiest: writes === null ? null : busiestOf(writes, root, applications),
    ...(writes === null
      ? {}
      : { writes: { total: totalOf(writes.of('/')) ?? 0, isPartial: writes.isPartial } }),
  };
}

async function applicationOf(
  sources: OutlineSources,
  source: TreeSource,
  size: PartSize,
): Promise<OutlineApplication> {
  const parts = await partsOf(source, size);
  const sum = sumOf(sources, size.path);
  const rateOf = (path: string) => sources.writes && { writesPerMinute: sources.writes.perMinute(path) };
  return {
    ...size,
    ...rateOf(size.path),
    writes: totalOf(sum),
    pace: sum?.pace ?? [],
    writtenAtMs: sum?.writtenAtMs ?? null,
    parts: parts.map((part) => ({
      ...part,
      ...rateOf(part.path),
      writes: totalOf(sumOf(sources, part.path)),
    })),
    recipe: recipeStateOf(sources.recipesBelow(size.path)),
  };
}

/** Returns the write counts of the last minute below a path; null if writes are not reported. */
function sumOf({ writes }: OutlineSources, path: string): TimedSum | null {
  if (writes === null) return null;
  return writes.of(path) ?? { path, created: 0, deleted: 0, changed: 0, pace: [], writtenAtMs: null };
}

/** Returns the subtrees with the most writes, also those that are too small to be among `applications`. */
function busiestOf(
  writes: CountedWrites,
  root: string,
  applications: readonly OutlineApplication[],
): WriteSum[] {
  const tops = writes.below('/').filter((path) => !OWN_NODES.has(path) && !isWithin(root, path));
  const inRoot = root === '/' ? [] : writes.below(root);
  return [...new Set([...applications.map(({ path }) => path), ...tops, ...inRoot])]
    .flatMap((path) => writes.of(path) ?? [])
    .filter((each) => totalOf(each) !== 0)
    .sort((a, b) => (totalOf(b) ?? 0) - (totalOf(a) ?? 0))
    .slice(0, BUSIEST_MAX)
    .map(({ writtenAtMs: _, ...sum }) => sum);
}

function totalOf(sum: WriteSum | null): number | null {
  return sum === null ? null : sum.created + sum.deleted + sum.changed;
}
