// Health rules look for large znodes, open ACLs and leaked znodes, but reading a whole production tree would overload
// the ensemble. This collector reads the stats of a limited number of znodes, spread across the tree. It reads their
// ACLs only while something needs them, because those reads cannot share requests.
//
// - The budget is the maximum number of znodes to visit. It is higher when the in-memory replica serves the reads.
// - A family is the set of children of one znode. Only a sample of a very large family is visited.
// - The rank decides the order of visits, lowest first. A child's rank is roughly its parent's rank times its position
//   among its siblings, so a wide subtree cannot use up the budget before a deep, narrow one is read.
//
// For example, with a budget of 3,000 znodes, at most 100 of the 50,000 children of /locks are visited, and `isWhole`
// is false. A znode without siblings has the same rank as its parent. If /app contains only /app/config, which contains
// only /app/config/db, all three therefore have the same rank and are read early.

import { setImmediate as pause } from 'node:timers/promises';
import type { AclRead } from '@vivarium/client';
import { joinPath, type Stat } from '@vivarium/jute';
import { DAY_MS } from '@vivarium/timeline';
import { mapResult } from '../../tree/index/index-result.ts';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import type { Collector, Reading } from '../engine/collector.ts';
import { localizeCommon } from '../engine/localize.ts';
import { BACKGROUND_OFF, indexDemandFor } from './indexed.ts';

/** Budgets in znodes, for the replica and for the ensemble. A znode costs up to three reads. */
const FROM_MEMORY = 20_000;
const FROM_ENSEMBLE = 3_000;
/** A family that is larger than this fraction of the budget is sampled, with `SAMPLE` children. */
const FAMILY_SHARE = 1 / 3;
const SAMPLE = 100;
/** The first siblings share one rank: their average position among at most this many, rather than 1, 2, 3 and so on. */
const EQUALS = 8;
/** This many children of a sampled family inherit their parent's rank, so that the leak check gets a sample early. */
const EARLY = 24;
/** Longer lists of children are not requested, because the reply would burden the member. */
export const LISTED_MAX = 200_000;
const BATCH = 500;
/** While nobody is viewing the findings, a znode that has had no event is read again after this time, ms. */
const RECHECK_MS = DAY_MS;

export interface ScannedNode {
  readonly path: string;
  readonly stat: Stat;
  /** Null if Vivarium does not have permission to read the ACL, or the walk has no ACLs. */
  readonly acl: AclRead['acl'] | null;
}

export interface TreeWalk {
  /** Parents come before their children. A large family is represented by an evenly spaced sample. */
  readonly nodes: readonly ScannedNode[];
  /** Whether `nodes` includes every znode that Vivarium has permission to list. */
  readonly isWhole: boolean;
  /** Paths whose ACL forbids listing them. */
  readonly refused: readonly string[];
  readonly hasAcls: boolean;
  readonly atMs: number;
}

export const needsAcls: Collector<boolean> = {
  name: 'ACLs',
  cost: 'none',
  open: (deps) => ({ everyMs: 0, read: () => ({ value: deps.needsAcls?.() ?? true }) }),
};

/** The stats and ACLs of the tree, within a budget. */
export const treeWalk: Collector<TreeWalk> = {
  name: 'tree',
  cost: 'reads',
  open({ index, recipes, needsAcls = () => true }) {
    let readsAcls = false;
    const walk = index.view(async (tree) => {
      const [budget, hasAcls] = [index.readsFromMemory ? FROM_MEMORY : FROM_ENSEMBLE, readsAcls];
      return { budget, hasAcls, ...(await walkWithin(tree, budget, hasAcls)) };
    });
    return {
      everyMs: { rest: 1_800_000, watched: 300_000, hurried: 60_000 },
      isOutdated: () => needsAcls() && !readsAcls,
      async read(round) {
        const { nowMs: atMs, pace } = round;
        readsAcls = needsAcls();
        const demand = indexDemandFor(round, index);
        if (demand === null) return BACKGROUND_OFF;
        // ACL changes trigger no watch event, so read every znode again when someone is viewing the findings.
        const maxAgeMs = pace === 'rest' ? RECHECK_MS : 0;
        // Run the walk again, because the budget changes when the replica becomes available or is lost.
        walk.invalidate();
        const result = await walk.read({ ...demand, maxAgeMs });
        return mapResult(result, ({ nodes, isWhole, refused, budget, hasAcls }): Reading<TreeWalk> => {
          // After a failed read, the result is that of an earlier walk.
          readsAcls = hasAcls;
          // Without the children of the root, nothing was checked.
          if (refused.includes('/'))
            return { gaps: [{ code: 'private', reason: localizeCommon((t) => t.rootRefused) }] };
          for (const { path, stat } of nodes) recipes.noteSize(path, stat.dataLength);
          const coverage = localizeCommon((t) => t.walked(nodes.length, isWhole, budget));
          return { value: { nodes, isWhole, refused, hasAcls, atMs }, coverage };
        });
      },
    };
  },
};

/** A znode that is waiting to be visited. */
interface Candidate {
  readonly path: string;
  readonly rank: number;
}

/** Visits at most `budget` znodes, lowest rank first. */
async function walkWithin(
  tree: TreeReader,
  budget: number,
  hasAcls: boolean,
): Promise<Pick<TreeWalk, 'nodes' | 'isWhole' | 'refused'>> {
  const nodes: ScannedNode[] = [];
  const refused: string[] = [];
  let isWhole = true;
  const visit = async ({ path, rank }: Candidate): Promise<Candidate[]> => {
    const read = hasAcls ? orNull(await tree.acl(path)) : null;
    const stat = read?.stat ?? orNull(await tree.stat(path));
    if (stat !== null) nodes.push({ path, stat, acl: read?.acl ?? null });
    if (stat?.numChildren === 0) return [];
    if (stat !== null && stat.numChildren > LISTED_MAX) {
      isWhole = false;
      return [];
    }
    const listed = await tree.children(path);
    if (listed === 'NOAUTH' || (listed === 'NONODE' && path === '/')) refused.push(path);
    if (typeof listed === 'string') return [];
    const names = listed.children.sort();
    const isSampled = names.length > FAMILY_SHARE * budget;
    if (isSampled) isWhole = false;
    const factorMin = Math.min(names.length, EQUALS) / 2;
    const getRank = (index: number): number => {
      if (isSampled && index < EARLY) return rank;
      return rank * Math.max(index + 1, factorMin);
    };
    return spread(names, isSampled ? SAMPLE : names.length).map((name, index) => ({
      path: joinPath(path, name),
      rank: getRank(index),
    }));
  };
  let waiting: Candidate[] = [{ path: '/', rank: 1 }];
  for (let left = budget; left > 0 && waiting.length > 0; await pause()) {
    const most = 2 * (waiting[0]?.rank ?? 0);
    const batch = waiting.slice(0, Math.min(left, BATCH)).filter(({ rank }) => rank <= most);
    left -= batch.length;
    waiting = waiting.slice(batch.length).concat(...(await Promise.all(batch.map(visit))));
    waiting.sort((a, b) => a.rank - b.rank);
    if (waiting.length > left) isWhole = false;
    waiting = waiting.slice(0, left);
  }
  return { nodes, isWhole, refused };
}

/** Returns `size` evenly spaced names, ordered so that any prefix of the result also covers the whole list. */
function spread(names: readonly string[], size: number): string[] {
  const golden = (at: number): number => (at * 0.618_033_988_75) % 1;
  const places = Array.from({ length: size }, (_, index) => golden(index)).map((place, index) => ({
    place,
    at: index,
  }));
  const chosen: string[] = new Array(size);
  for (const [nth, { at }] of places.sort((a, b) => a.place - b.place).entries())
    chosen[at] = names[Math.floor((nth * names.length) / size)] ?? '';
  return chosen;
}
