import { joinPath } from '@vivarium/jute';
import { MANY_NAMES, type TreeSample } from '../../tree/tree-sample.ts';

/** Maximum depth of a table below /clickhouse/tables. The default is UUID/SHARD; SHARD/DATABASE/TABLE is also usual. */
const DEPTH_MAX = 4;

/** Children that every replicated table has, from createTableIfNotExists in StorageReplicatedMergeTree.cpp. */
const TABLE_PARTS = ['metadata', 'columns', 'log', 'blocks', 'block_numbers', 'replicas'];

interface Candidate {
  readonly path: string;
  readonly depth: number;
  /** Share of all tables that would be below this znode if siblings had equally many. */
  readonly share: number;
}

/**
 * Finds the replicated tables of a ClickHouse cluster; each shard of a table counts as one. The search is depth-first,
 * so the first table costs a few reads however many there are. It can be continued with another read budget.
 */
export class TableSearch {
  /** Znodes that are left to list; the next one is last. */
  readonly #stack: Candidate[];
  #found = 0;
  #searchedShare = 0;
  #hasGaps = false;

  constructor(root: string) {
    this.#stack = [{ path: joinPath(root, 'tables'), depth: 0, share: 1 }];
  }

  get isDone(): boolean {
    return this.#stack.length === 0;
  }

  /** Whether the search is done and could list every znode. */
  get isComplete(): boolean {
    return this.isDone && !this.#hasGaps;
  }

  /** Number of all tables, extrapolated from the part that was searched and rounded to two digits. */
  get estimate(): number {
    if (this.isDone || this.#found === 0) return this.#found;
    return Math.round(Number((this.#found / this.#searchedShare).toPrecision(2)));
  }

  /** Lists one znode. Returns its path if it is a table. If the read budget is used up, the znode stays the next one. */
  async step(tree: TreeSample): Promise<string | null> {
    const next = this.#stack.at(-1);
    if (next === undefined) return null;
    const { path, depth, share } = next;
    const read = await tree.names(path, MANY_NAMES);
    if (read === 'unknown' && tree.isSpent) return null;
    this.#stack.pop();
    this.#hasGaps ||= read === 'unknown';
    const names = typeof read === 'string' ? [] : read;
    const isTable = TABLE_PARTS.every((part) => names.includes(part));
    const below = isTable || depth >= DEPTH_MAX ? [] : names;
    if (below.length === 0) this.#searchedShare += share;
    for (const name of below.toReversed())
      this.#stack.push({ path: joinPath(path, name), depth: depth + 1, share: share / below.length });
    if (isTable) this.#found += 1;
    return isTable ? path : null;
  }
}
