import type { NodeHistory, TxnsPage, TxnsQuery, TxnView } from '@vivarium/contract';
import { TXNS_MAX, VERSION_BYTES_MAX, VERSIONS_MAX } from '@vivarium/contract';
import { hex64, type SessionId } from '@vivarium/jute';
import { findTxns, type NodeChange, nodeChanges } from '@vivarium/observe';
import type { SessionAliases } from '../../../storage/session-aliases.ts';
import type { StreamHub } from '../../../stream/hub.ts';
import type { MaskPredicate } from '../../../tree/masked-tree.ts';
import type { RecordedHistory, Transactions } from '../../source.ts';
import { TxnFeed, TxnViews } from './txn-feed.ts';

const NO_HISTORY = { more: false, keptFrom: null };

export interface ObservationOptions {
  readonly hub: StreamHub;
  readonly transactions: RecordedHistory & Partial<Pick<Transactions, 'listen'>>;
  readonly aliases: SessionAliases;
  readonly isMasked: MaskPredicate;
  /** Waits a moment for the writes that a page may know of. Not needed for a history that never grows. */
  readonly catchUp?: () => Promise<unknown>;
}

/** Lists the ensemble's transactions, and the earlier versions of a znode. */
export class TxnHistoryReader {
  readonly #options: ObservationOptions;
  readonly #views: TxnViews;
  readonly #feed: TxnFeed;

  constructor(options: ObservationOptions) {
    const { hub, transactions, aliases } = options;
    this.#options = options;
    this.#views = new TxnViews((session) => aliases.of(session));
    this.#feed = new TxnFeed(hub, this.#views, () => transactions.reader);
    transactions.listen?.(this.#feed);
  }

  /**
   * Returns the transactions that match the query. An unfiltered query is answered from memory if enough transactions
   * are there. All other queries search the history on disk.
   */
  async txns({ from, to, path, session }: TxnsQuery): Promise<TxnsPage> {
    const { transactions, aliases } = this.#options;
    const { history, reader } = transactions;
    if (history === null || reader === null) return { txns: [], ...NO_HISTORY };
    const oldest = await history.oldestZxid();
    const keptFrom = oldest === null ? null : hex64(oldest);
    const latest = this.#feed.latest(TXNS_MAX);
    const isPlain = from === undefined && to === undefined && path === undefined && session === undefined;
    if (isPlain && latest.more) return { txns: [...latest.txns], more: true, keptFrom };
    const id = session === undefined ? null : aliases.idOf(session);
    if (session !== undefined && id === null) return { txns: [], ...NO_HISTORY, keptFrom };
    if (path !== undefined && !reader.maySee(path)) return { txns: [], ...NO_HISTORY, keptFrom };
    const { txns, more } = await findTxns(history, {
      from: from === undefined ? null : Number(from),
      to: to === undefined ? null : Number(to),
      path: path ?? null,
      session: id as SessionId | null,
      most: TXNS_MAX,
    });
    const maySee = (each: string): boolean => reader.maySee(each);
    return { txns: txns.map((each) => this.#views.of(each, maySee)), more, keptFrom };
  }

  /**
   * Returns the newest transactions that the dashboard received as an observer of the leader, oldest first. The list is
   * empty if that observer connection (the tap) is not running.
   */
  latest(): readonly TxnView[] {
    return this.#feed.latest(TXNS_MAX).txns;
  }

  /** Returns the versions of a znode. Masked values are withheld unless `isRevealed`. */
  async history(path: string, isRevealed = false): Promise<NodeHistory> {
    await this.#options.catchUp?.();
    const { history, reader } = this.#options.transactions;
    if (history === null || reader === null || !reader.maySee(path))
      return { path, versions: [], ...NO_HISTORY };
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

  close(): void {
    this.#feed.close();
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
