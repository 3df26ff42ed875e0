import { OUTLINE_NODES_MAX, type PlantNode } from '@vivarium/contract';
import { hex64, joinPath, nameOf, parentOf, parentOrNull } from '@vivarium/jute';
import { inParallel } from '../../base/in-parallel.ts';
import { OWN_NODES } from './choose-applications.ts';
import { holders } from './plant/choose.ts';
import type { Known, KnownNodes } from './plant/known-nodes.ts';
import type { Recency } from './plant/recency.ts';
import type { PartSize, TreeSource } from './tree-source.ts';

const READS_IN_FLIGHT = 16;

/** All znodes of a small tree, parents before children, siblings by name. */
export interface SmallTree {
  readonly nodes: readonly PlantNode[];
  readonly source: TreeSource;
}

/**
 * Reads every znode except the internal ones of ZooKeeper and Vivarium. Returns null if the tree has more than
 * `OUTLINE_NODES_MAX` such znodes, which is too many to draw.
 */
export async function readSmallTree(known: KnownNodes, recency: Recency): Promise<SmallTree | null> {
  const read: { readonly path: string; readonly found: Known }[] = [];
  for (let level = ['/']; level.length > 0; ) {
    if (read.length + level.length > OUTLINE_NODES_MAX + 1) return null;
    const found = await inParallel(level, READS_IN_FLIGHT, (path) => known.read(path));
    const next: string[] = [];
    for (const [at, path] of level.entries()) {
      const each = found[at];
      if (each === undefined || each === null) continue;
      if (each.stat.numChildren > OUTLINE_NODES_MAX) return null;
      read.push({ path, found: each });
      next.push(...[...(each.names ?? [])].sort().map((name) => joinPath(path, name)));
    }
    level = next.filter((path) => !OWN_NODES.has(path));
  }
  known.keepOnly(new Set(read.map(({ path }) => path)));
  const namesOf = (path: string) => known.get(path)?.names ?? null;
  const nodes = read.map(({ path, found }) => nodeOf(path, found, namesOf, recency));
  return { nodes, source: sourceOf(read) };
}

function nodeOf(
  path: string,
  { stat, made, names }: Known,
  namesOf: (path: string) => ReadonlySet<string> | null,
  recency: Recency,
): PlantNode {
  const isEphemeral = made.kind === 'ephemeral';
  const siblings = isEphemeral ? namesOf(parentOf(path)) : null;
  return {
    path,
    kind: made.kind,
    owner: isEphemeral ? hex64(stat.ephemeralOwner) : null,
    children: stat.numChildren,
    isClosed: names === null,
    holds: siblings !== null && holders([...siblings]).has(nameOf(path)),
    changedAtMs: recency.at(path),
  };
}

/** Builds a `TreeSource` by summing subtree sizes over the znodes that were read. */
function sourceOf(read: readonly { readonly path: string; readonly found: Known }[]): TreeSource {
  const sizes = new Map<string, { -readonly [K in keyof PartSize]: NonNullable<PartSize[K]> }>();
  for (const { path, found } of read) {
    const { stat, made, names } = found;
    const own = { znodes: 0, bytes: 0, ephemerals: 0 };
    // Do not count the internal znodes (`OWN_NODES`) among the children of the root.
    const children =
      path === '/'
        ? [...(names ?? [])].filter((name) => !OWN_NODES.has(`/${name}`)).length
        : stat.numChildren;
    sizes.set(path, { path, ...own, children, isClosed: names === null });
    for (let at: string | null = path; at !== null; at = parentOrNull(at)) {
      const size = sizes.get(at);
      if (size === undefined) continue;
      size.znodes += 1;
      size.bytes += stat.dataLength;
      if (made.kind === 'ephemeral') size.ephemerals += 1;
    }
  }
  return {
    size: async (path) => sizes.get(path) ?? null,
    largestBelow: async (path, most) =>
      [...sizes.values()]
        .filter((each) => each.path !== '/' && parentOrNull(each.path) === path)
        .sort((a, b) => b.znodes - a.znodes || (a.path < b.path ? -1 : 1))
        .slice(0, most)
        .map((each) => each.path),
  };
}
