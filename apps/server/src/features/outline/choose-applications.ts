import { parentOf } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import type { PartSize, TreeSource } from './tree-source.ts';

/**
 * Threshold, as a fraction of all znodes. A child that holds more is treated as a mere folder, and the applications are
 * looked for among its children.
 */
const ALMOST_ALL = 0.8;
/** Maximum number of folder levels to skip. A node is skipped if it holds almost all znodes (see `ALMOST_ALL`). */
const SKIPPED_MAX = 3;
const COMPARED = 8;
const LARGEST_PARTS = 3;

/** Internal znodes of ZooKeeper and of the dashboard. */
export const OWN_NODES: ReadonlySet<string> = new Set(['/zookeeper', parentOf(CANARY_PATH)]);

/** Returns the `most` largest children of a node, largest first. Skips ZooKeeper's and Vivarium's internal znodes. */
export async function usedBelow(source: TreeSource, path: string, most: number): Promise<PartSize[]> {
  const paths = await source.largestBelow(path, most + OWN_NODES.size);
  const used = paths.filter((each) => !OWN_NODES.has(each)).slice(0, most);
  return (await Promise.all(used.map((each) => source.size(each)))).filter((size) => size !== null);
}

/** Result of dividing the znode tree into one subtree per application. */
export interface Division {
  /**
   * The node whose children are treated as applications. This is `/`, unless one node such as `/demo` holds almost all
   * znodes. In that case it is that node, and its siblings also count as applications.
   */
  readonly root: string;
  /** The largest applications, largest first. */
  readonly found: readonly PartSize[];
  /** Total number of znodes, except `/` and the internal ones of ZooKeeper and Vivarium; null if unknown. */
  readonly znodes: number | null;
  /** Totals for the applications that are not in `found`. */
  readonly others: { readonly count: number; readonly znodes: number | null };
}

/**
 * Finds the subtrees that each belong to one application, such as `/kafka`, and lists the `most` largest. If
 * `isApplication` is true for a node, its subtree is never split further.
 */
export async function splitByApplication(
  source: TreeSource,
  isApplication: (path: string) => boolean,
  most: number,
): Promise<Division> {
  let root = '/';
  const beside: PartSize[] = [];
  let count = await usedChildren(source, root);
  for (let skipped = 0; skipped < SKIPPED_MAX; skipped += 1) {
    const children = await usedBelow(source, root, COMPARED);
    const [largest, ...smaller] = children;
    if (largest === undefined || isApplication(largest.path)) break;
    const all = children.reduce((sum, { znodes }) => sum + (znodes ?? Number.POSITIVE_INFINITY), 0);
    if ((largest.znodes ?? 0) <= ALMOST_ALL * all) break;
    // Stop descending if at most one child of `largest` has children of its own. `largest` then belongs to a single
    // application, for example a queue.
    const below = await usedBelow(source, largest.path, COMPARED);
    if (below.filter(({ children: n }) => n > 0).length < 2) break;
    root = largest.path;
    beside.push(...smaller);
    count += largest.children - 1;
  }
  const parts = [...(await usedBelow(source, root, most)), ...beside].sort(bySize).slice(0, most);
  const znodes = await usedZnodes(source);
  const skipped = root.split('/').length - 1 - Number(root === '/');
  const shown = parts.reduce((sum, each) => sum + (each.znodes ?? Number.NaN), skipped);
  const isKnown = znodes !== null && !Number.isNaN(shown);
  const others = {
    count: Math.max(0, count - parts.length),
    znodes: isKnown ? Math.max(0, znodes - shown) : null,
  };
  return { root, found: parts, znodes, others };
}

async function usedChildren(source: TreeSource, path: string): Promise<number> {
  const [size, own] = await Promise.all([source.size(path), ownSizes(source)]);
  return (size?.children ?? 0) - own.length;
}

async function usedZnodes(source: TreeSource): Promise<number | null> {
  const [all, own] = await Promise.all([source.size('/'), ownSizes(source)]);
  if (all === null || all.znodes === null || own.some(({ znodes }) => znodes === null)) return null;
  return Math.max(
    0,
    own.reduce((left, { znodes }) => left - (znodes ?? 0), all.znodes - 1),
  );
}

async function ownSizes(source: TreeSource): Promise<PartSize[]> {
  const sizes = await Promise.all([...OWN_NODES].map((path) => source.size(path)));
  return sizes.filter((size) => size !== null);
}

/**
 * Returns the subtrees to draw for an application: the largest ones, plus the one with the most ephemeral nodes.
 *
 * If one child holds almost all znodes, its children are drawn instead. For example, `/kafka` shows `brokers/topics`
 * and its siblings, not just `brokers`.
 */
export async function partsOf(source: TreeSource, application: PartSize): Promise<PartSize[]> {
  let parts = await usedBelow(source, application.path, COMPARED);
  for (let skipped = 0; skipped < SKIPPED_MAX; skipped += 1) {
    const [largest] = parts;
    const all = parts.reduce((sum, { znodes }) => sum + (znodes ?? 0), 0);
    if (largest === undefined || (largest.znodes ?? 0) <= ALMOST_ALL * all) break;
    // Do not split a node with many children: it is a collection, such as `topics`, and is best shown whole.
    if (largest.children < 2 || largest.children > COMPARED) break;
    const below = (await usedBelow(source, largest.path, COMPARED)).filter(({ znodes }) => (znodes ?? 0) > 1);
    if (below.length === 0) break;
    parts = [...parts.slice(1), ...below].sort(bySize);
  }
  const shown = parts.slice(0, LARGEST_PARTS);
  const clients = parts
    .filter((part) => holdsClients(part) && !shown.includes(part))
    .sort((a, b) => (b.ephemerals ?? 0) - (a.ephemerals ?? 0))[0];
  return clients === undefined ? shown : [...shown, clients];
}

/** Whether most znodes of a subtree are ephemeral, which suggests that clients register themselves there. */
export function holdsClients({ ephemerals, znodes, children }: PartSize): boolean {
  return children > 0 && (ephemerals ?? 0) > 0 && 2 * (ephemerals ?? 0) >= (znodes ?? 0) - 1;
}

function bySize(a: PartSize, b: PartSize): number {
  return (b.znodes ?? 0) - (a.znodes ?? 0) || (a.path < b.path ? -1 : 1);
}
