import type { BackupStore } from '@vivarium/backups';
import { backupOfMoment, type MomentView, type TxnTimeView } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { PastTree, PastTrees } from '@vivarium/observe';
import { apiError, type FaultError } from '../../base/faults.ts';
import type { RecordedHistory, Transactions, Writer } from '../../source/source.ts';
import { backupTree } from './backup-tree.ts';
import type { LaterTree } from './compare.ts';
import { LiveCopies } from './live-copies.ts';
import { readMoment } from './past-time.ts';
import { withTimeout } from './with-timeout.ts';

/** A backup that takes longer to open is reported as `loading`, ms. */
const OPEN_MS = 5_000;

export interface MomentsDeps {
  readonly trees: PastTrees;
  readonly transactions: RecordedHistory & Partial<Pick<Transactions, 'replica'>>;
  /** Only a running ensemble has these two. */
  readonly backups?: Pick<BackupStore, 'fetch'>;
  readonly writer?: Writer;
}

/** Finds the tree that a moment of a request means: in the recorded history, or in a backup. */
export class MomentResolver {
  readonly #deps: MomentsDeps;
  readonly #copies: LiveCopies | undefined;

  /** @param onHidden called if a znode of an open backup became unreadable */
  constructor(deps: MomentsDeps, onHidden: (tree: PastTree) => void) {
    this.#deps = deps;
    this.#copies = deps.writer && new LiveCopies(deps.writer, onHidden);
  }

  async zxidOf(at: string): Promise<number | null> {
    const requested = readMoment(at);
    if ('zxid' in requested) return requested.zxid;
    return (await this.#deps.transactions.history?.txnAtTime(requested.timeMs))?.zxid ?? null;
  }

  /** @throws PAST_NOT_KEPT; for a backup NOT_FOUND, BACKUP_DAMAGED */
  async storedTreeAt(at: string): Promise<PastTree> {
    const id = backupOfMoment(at);
    const tree = await (id === null ? this.#recorded(at) : this.#backup(id));
    if (tree === null) throw apiError('PAST_NOT_KEPT');
    return tree;
  }

  /** Whether the live tree must be read as a client, for its ACLs and to compare `tree` with it. */
  isWalked(tree: PastTree): boolean {
    return tree.origin !== undefined && this.#deps.transactions.replica?.() === null;
  }

  /** Returns the live tree for a tree that `isWalked`; null if it cannot be read. */
  async liveTree(tree: PastTree): Promise<LaterTree | null> {
    return this.#copies?.of(tree) ?? null;
  }

  whyNotCompared(tree: PastTree): FaultError {
    return apiError(this.#copies?.isTooLarge(tree) ? 'TOO_MANY_NODES' : 'CONNECTIONLOSS');
  }

  async view(at: string): Promise<MomentView> {
    const id = backupOfMoment(at);
    if (id !== null) return this.#backupView(id);
    if (this.#deps.transactions.history === null) return { state: 'noTap', txn: null, from: null };
    const [tree, from] = await Promise.all([this.#recorded(at), this.#oldest()]);
    if (tree !== null) {
      const txn = { zxid: hex64(tree.zxid), atMs: tree.timeMs };
      return { state: 'kept', txn, from, ...(tree.isFuzzy && { isFuzzy: true }) };
    }
    const zxid = await this.zxidOf(at);
    const isEarly = zxid === null || from === null || zxid < Number(from.zxid);
    return { state: isEarly ? 'tooEarly' : 'gap', txn: null, from };
  }

  async #backupView(id: string): Promise<MomentView> {
    let loaded: PastTree | undefined;
    const opening = this.#backup(id, (tree) => {
      loaded = tree;
    });
    const tree = await withTimeout(OPEN_MS, opening);
    if (tree === undefined) {
      const znodesRead = loaded === undefined ? 0 : (this.#copies?.znodesRead(loaded) ?? 0);
      return { state: 'loading', txn: null, from: null, znodesRead };
    }
    const backup = { id, isExact: tree.origin?.isExact === true };
    return { state: 'kept', txn: { zxid: hex64(tree.zxid), atMs: tree.timeMs }, from: null, backup };
  }

  async #backup(id: string, onLoaded?: (tree: PastTree) => void): Promise<PastTree> {
    const { trees, backups } = this.#deps;
    if (backups === undefined) throw apiError('NOT_FOUND');
    const tree = await backupTree(trees, backups, id);
    onLoaded?.(tree);
    if (this.isWalked(tree)) await this.liveTree(tree);
    return tree;
  }

  async #recorded(at: string): Promise<PastTree | null> {
    const zxid = await this.zxidOf(at);
    return zxid === null ? null : this.#deps.trees.at(zxid);
  }

  async #oldest(): Promise<TxnTimeView | null> {
    const { history } = this.#deps.transactions;
    const zxid = (await history?.oldestState()) ?? null;
    if (history === null || zxid === null) return null;
    // The oldest stored state is a snapshot, which has no timestamp. Use the first transaction after it instead.
    const first = await history.firstAfter(zxid);
    return first === null ? null : { zxid: hex64(first.zxid), atMs: first.timeMs };
  }
}
