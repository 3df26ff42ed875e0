import type { NodeHistory, TxnView } from '@vivarium/contract';
import { VERSION_BYTES_MAX, VERSIONS_MAX } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { type NodeChange, nodeChanges } from '@vivarium/observe';
import type { SessionAliases } from '../../../storage/session-aliases.ts';
import type { MaskPredicate } from '../../../tree/masked-tree.ts';
import type { RecordedHistory, Transactions } from '../../source.ts';
import { RecentTxns, TxnViews } from './recent-txns.ts';

export interface ObservationOptions {
  readonly transactions: RecordedHistory & Partial<Pick<Transactions, 'listen'>>;
  readonly aliases: SessionAliases;
  readonly isMasked: MaskPredicate;
  /** Waits a moment for the writes that a page may know of. Not needed for a history that never grows. */
  readonly catchUp?: () => Promise<unknown>;
}

/** Lists the ensemble's newest transactions, and the earlier versions of a znode. */
export class TxnHistoryReader {
  readonly #options: ObservationOptions;
  readonly #views: TxnViews;
  readonly #recent: RecentTxns;

  constructor(options: ObservationOptions) {
    const { transactions, aliases } = options;
    this.#options = options;
    this.#views = new TxnViews((session) => aliases.of(session));
    this.#recent = new RecentTxns(this.#views, () => transactions.reader);
    transactions.listen?.(this.#recent);
  }

  /**
   * Returns the newest transactions that the dashboard received as an observer of the leader, oldest first. The list is
   * empty if that observer connection (the tap) is not running.
   */
  latest(): readonly TxnView[] {
    return this.#recent.latest();
  }

  /** Returns the versions of a znode. Masked values are withheld unless `isRevealed`. */
  async history(path: string, isRevealed = false): Promise<NodeHistory> {
    await this.#options.catchUp?.();
    const { history, reader } = this.#options.transactions;
    if (history === null || reader === null || !reader.maySee(path))
      return { path, versions: [], more: false, keptFrom: null };
    const oldest = await history.oldestZxid();
    const { changes, more } = await nodeChanges(
      history,
      path,
      reader.identities,
      reader.isReadableNow(path),
      VERSIONS_MAX,
    );
    const isMasked = !isRevealed && this.#options.isMasked(path);
    let left = VERSION_BYTES_MAX;
    const versions: NodeHistory['versions'] = [];
    for (const change of changes.toReversed()) {
      left -= change.data?.length ?? 0;
      const omitted = isMasked ? 'masked' : left < 0 ? 'size' : null;
      versions.unshift(this.#version(change, omitted, (each) => reader.maySee(each)));
    }
    return { path, versions, more, keptFrom: oldest === null ? null : hex64(oldest) };
  }

  #version(
    { txn, change, version, data, isHidden }: NodeChange,
    omitted: 'masked' | 'size' | null,
    maySee: (path: string) => boolean,
  ): NodeHistory['versions'][number] {
    const hasData = change === 'created' || change === 'data';
    const withheld = !hasData ? 'unchanged' : isHidden ? 'acl' : omitted;
    return {
      txn: this.#views.of(txn, maySee),
      change,
      version,
      data: withheld === null ? Buffer.from(data ?? []).toString('base64') : null,
      ...(withheld === null && data === null ? { isNull: true } : {}),
      dataLength: data?.length ?? 0,
      withheld,
    };
  }
}
