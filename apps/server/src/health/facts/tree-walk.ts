import { setImmediate as pause } from 'node:timers/promises';
import type { AclRead } from '@vivarium/client';
import { joinPath, type Stat } from '@vivarium/jute';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import { walk } from '../../tree/walk.ts';
import type { Collector } from '../engine/collector.ts';
import { sayCommon } from '../engine/say.ts';

/** Budgets for the replica and for the ensemble. A znode costs up to three reads. */
const FREE = { znodes: 20_000, children: 500 };
const ASKED = { znodes: 2_000, children: 50 };
/** Longer lists of children are not requested, because the reply would burden the member. */
const LISTED_MAX = 200_000;

export interface WalkedNode {
  readonly path: string;
  readonly stat: Stat;
  /** Null if it may not be read. */
  readonly acl: AclRead['acl'] | null;
}

export interface TreeWalk {
  /** Breadth-first. Of a large family there is an even sample; `stat.numChildren` has its real size. */
  readonly nodes: readonly WalkedNode[];
  /** Whether every znode that may be listed is there. */
  readonly isWhole: boolean;
  readonly atMs: number;
  /** The walk before this one, for rates. */
  readonly earlier: { readonly stats: ReadonlyMap<string, Stat>; readonly atMs: number } | null;
}

/** The stats and ACLs of the tree, within a budget. It reads no data. */
export const treeWalk: Collector<TreeWalk> = {
  name: 'tree',
  cost: 'reads',
  open({ source: { tree, transactions } }) {
    let earlier: TreeWalk['earlier'] = null;
    return {
      everyMs: { rest: 1_800_000, watched: 300_000, hurried: 7_000 },
      async read({ nowMs: atMs }) {
        const budget = transactions.replica() === null ? ASKED : FREE;
        const { nodes, isWhole } = await walkWithin(tree, budget);
        const value = { nodes, isWhole, atMs, earlier };
        earlier = { stats: new Map(nodes.map(({ path, stat }) => [path, stat])), atMs };
        return { value, coverage: sayCommon((t) => t.walked(nodes.length, isWhole, budget.znodes)) };
      },
    };
  },
};

async function walkWithin(
  tree: TreeReader,
  budget: typeof ASKED,
): Promise<Pick<TreeWalk, 'nodes' | 'isWhole'>> {
  const nodes: WalkedNode[] = [];
  let isWhole = true;
  let left = budget.znodes - 1;
  const visit = async (path: string) => {
    const read = orNull(await tree.acl(path));
    const stat = read?.stat ?? orNull(await tree.stat(path));
    if (stat === null) return null;
    const isListed = stat.numChildren > 0 && stat.numChildren <= LISTED_MAX && left > 0;
    const names = isListed ? (orNull(await tree.children(path))?.children.sort() ?? null) : [];
    const size = Math.min(names?.length ?? 0, budget.children, left);
    left -= size;
    isWhole &&= names === null || size >= (isListed ? names.length : stat.numChildren);
    const next = Array.from({ length: size }, (_, at) =>
      joinPath(path, names?.[Math.floor((at * names.length) / size)] ?? ''),
    );
    return { found: { path, stat, acl: read?.acl ?? null }, next };
  };
  for await (const { found } of walk('/', visit, { inFlight: 8, batchSize: 500 })) {
    nodes.push(...found);
    await pause();
  }
  return { nodes, isWhole };
}
