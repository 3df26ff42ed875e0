import { ZooKeeperError } from '@vivarium/client';
import { type ChildrenPage, DIFFERENCES_MAX, PAGE_ROWS, type PastChanges } from '@vivarium/contract';
import { indexAfterName, isWithin, joinPath } from '@vivarium/jute';
import {
  type ComparedNode,
  childNames,
  comparedNode,
  type PastTree,
  TreeDifference,
} from '@vivarium/observe';
import { apiError } from '../../base/faults.ts';
import type { Transactions } from '../../source/source.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { statViewOf } from '../../tree/stat-view.ts';

/** A comparison is cached for at least `FRESH_MS`. A slow one is cached for `REST` times its computation time. */
const FRESH_MS = 1_000;
const REST = 20;

/** State of the tree that a past state is compared with: either a later past state or the current one. */
export type LaterTree = Pick<PastTree, 'zxid' | 'tree' | 'reader' | 'origin'>;

export interface TreePair {
  readonly then: PastTree;
  readonly later: LaterTree;
}

interface PastComparison {
  readonly tree: PastTree['tree'];
  readonly zxid: number;
  readonly difference: Promise<TreeDifference>;
  untilMs: number;
}

/** Compares a past state of the tree with a later state or with the current tree. */
export class Comparisons {
  readonly #transactions: Pick<Transactions, 'tree' | 'reader'>;
  readonly #isMasked: MaskPredicate;
  readonly #compared = new WeakMap<PastTree, PastComparison>();

  constructor(transactions: Pick<Transactions, 'tree' | 'reader'>, isMasked: MaskPredicate) {
    this.#transactions = transactions;
    this.#isMasked = isMasked;
  }

  /** Returns the current tree from the local replica. @throws PAST_NOT_KEPT if the dashboard has no replica */
  present(): LaterTree {
    const { tree, reader } = this.#transactions;
    if (tree === null || reader === null) throw apiError('PAST_NOT_KEPT');
    return { tree, reader, zxid: reader.zxid };
  }

  /**
   * Returns one page of a node's children, sorted by name. It includes every child that exists in either of the two
   * compared trees.
   * @throws NONODE
   */
  async children({ then, later }: TreePair, path: string, after: string | undefined): Promise<ChildrenPage> {
    const ids = then.reader.identities;
    const difference = await this.#of(then, later);
    const all = childNames(then.tree, later.tree, path, ids);
    const from = after === undefined ? 0 : indexAfterName(all, after, false);
    const names = all.slice(from, from + PAGE_ROWS);
    const sinceOf = (at: string, { what }: Pick<ComparedNode, 'what'>) => {
      const { removed, changed, added } = difference.countsAt(at);
      return { what, below: Math.max(0, removed + changed + added - (what === 'same' ? 0 : 1)) };
    };
    return {
      path,
      stat: statViewOf(statOf(then, later, path)),
      since: sinceOf(path, comparedNode(then.tree, later.tree, path, ids, this.#isMasked)),
      total: all.length,
      rows: names.map((name) => {
        const child = comparedNode(then.tree, later.tree, joinPath(path, name), ids, this.#isMasked);
        const stat = child.before ?? child.after;
        return {
          name,
          stat: stat === null || stat === 'hidden' ? null : statViewOf(stat),
          since: sinceOf(joinPath(path, name), child),
        };
      }),
      more: from + names.length < all.length,
      readFrom: 'replica',
      readAtMs: then.timeMs ?? 0,
    };
  }

  async changes({ then, later }: TreePair, path: string): Promise<PastChanges> {
    const difference = await this.#of(then, later);
    const { what } = comparedNode(then.tree, later.tree, path, then.reader.identities, this.#isMasked);
    const inside = difference.list.filter((each) => isWithin(each.path, path));
    // Include differences recorded at ancestors, because an added or removed subtree is listed only once, at its root.
    const around = difference.list.filter(
      ({ path: top }) => top !== '/' && top !== path && isWithin(path, top),
    );
    const list = [...inside, ...around].slice(0, DIFFERENCES_MAX).map((each) => ({ ...each }));
    const counts = difference.countsAt(path);
    const { isCut } = difference;
    if (what !== 'removed' || counts.removed > 0) return { ...counts, isCut, list };
    await then.counts.ready();
    return { ...counts, removed: then.counts.of(path)?.nodes ?? 1, isCut, list };
  }

  #of(earlier: PastTree, { tree, zxid, origin }: LaterTree): Promise<TreeDifference> {
    const existing = this.#compared.get(earlier);
    const startedMs = performance.now();
    const isFresh = existing !== undefined && (existing.zxid === zxid || startedMs < existing.untilMs);
    if (isFresh && existing.tree === tree) return existing.difference;
    const ids = earlier.reader.identities;
    const difference =
      (earlier.origin ?? origin) === undefined
        ? Promise.resolve(new TreeDifference(earlier.tree, earlier.zxid, tree, ids, this.#isMasked))
        : TreeDifference.ofUnrelated(earlier.tree, tree, ids, this.#isMasked);
    const compared = { tree, zxid, difference, untilMs: Number.POSITIVE_INFINITY };
    this.#compared.set(earlier, compared);
    return difference.finally(() => {
      const endedMs = performance.now();
      compared.untilMs = endedMs + Math.max(FRESH_MS, REST * (endedMs - startedMs));
    });
  }
}

/** Returns a znode's stat from the earlier tree, or from the later tree if it did not exist yet. @throws NONODE */
function statOf(earlier: PastTree, later: LaterTree, path: string) {
  try {
    return earlier.reader.node(path).stat;
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    return later.reader.node(path).stat;
  }
}
