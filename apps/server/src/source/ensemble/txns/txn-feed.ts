import { TXNS_MAX, type TxnView } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { factsOf, type ReplicaReader, type TxnFacts, type TxnListener } from '@vivarium/observe';
import type { StreamHub } from '../../../stream/hub.ts';

/**
 * Every `NOTIFY_MS`, the browsers receive one message with at most `REPORTED_AT_ONCE` transactions. Any further transactions
 * are only counted, because nobody could read them that fast.
 */
const NOTIFY_MS = 50;
const REPORTED_AT_ONCE = 20;
/** Number of newest transactions kept in memory: the longest list, and one to tell that there are more. */
const RETAINED_TXNS_MAX = TXNS_MAX + 1;
const PATHS_MAX = 100;

type Txn = Parameters<TxnListener['before']>[0];

/** A transaction with the paths that could be seen when it was applied. Most never become a view, which costs more. */
interface VisibleTxn {
  readonly facts: TxnFacts;
  readonly visible: readonly string[];
}

/** Decides which parts of a transaction the dashboard's identity may see. */
export class TxnViews {
  readonly #aliasOf: (session: bigint) => string;

  constructor(aliasOf: (session: bigint) => string) {
    this.#aliasOf = aliasOf;
  }

  of(
    { zxid, timeMs, session, cxid, op, paths, bytes }: TxnFacts,
    maySee: (path: string) => boolean,
  ): TxnView {
    const shown = paths.slice(0, PATHS_MAX).filter(maySee);
    return {
      zxid: hex64(zxid),
      atMs: timeMs,
      session: this.#aliasOf(session),
      cxid,
      op,
      paths: shown,
      hiddenPaths: paths.length - shown.length,
      bytes,
    };
  }
}

/** Sends committed transactions from the local replica of the tree to the browsers, and keeps the newest in memory. */
export class TxnFeed implements TxnListener {
  readonly #hub: StreamHub;
  readonly #views: TxnViews;
  readonly #reader: () => ReplicaReader | null;
  #timer: NodeJS.Timeout | undefined;
  #retained: VisibleTxn[] = [];
  #fresh: VisibleTxn[] = [];
  #left = 0;
  /**
   * Paths of the current transaction that were visible before it was applied. They are checked in advance, because the
   * transaction may delete the ACLs that decide visibility.
   */
  #before: readonly string[] = [];

  constructor(hub: StreamHub, views: TxnViews, reader: () => ReplicaReader | null) {
    this.#hub = hub;
    this.#views = views;
    this.#reader = reader;
  }

  before(txn: Txn, bytes: number): void {
    this.#before = this.#visibleOf(factsOf(txn, bytes).paths);
  }

  after(txn: Txn, bytes: number): void {
    const seen = { facts: factsOf(txn, bytes), visible: this.#visibleOf(this.#before) };
    this.#retained.push(seen);
    if (this.#retained.length > 2 * RETAINED_TXNS_MAX)
      this.#retained = this.#retained.slice(-RETAINED_TXNS_MAX);
    if (this.#fresh.length < REPORTED_AT_ONCE) this.#fresh.push(seen);
    else this.#left += 1;
    this.#timer ??= setTimeout(() => this.#publish(), NOTIFY_MS);
  }

  /** Returns the newest transactions, oldest first. */
  latest(most: number): { readonly txns: readonly TxnView[]; readonly more: boolean } {
    return { txns: this.#viewsOf(this.#retained.slice(-most)), more: this.#retained.length > most };
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #visibleOf(paths: readonly string[]): readonly string[] {
    const reader = this.#reader();
    const maySee = (path: string): boolean => reader?.maySee(path) === true;
    return paths.length <= PATHS_MAX && paths.every(maySee)
      ? paths
      : paths.slice(0, PATHS_MAX).filter(maySee);
  }

  #viewsOf(txns: readonly VisibleTxn[]): TxnView[] {
    return txns.map(({ facts, visible }) => this.#views.of(facts, (path) => visible.includes(path)));
  }

  #publish(): void {
    this.#timer = undefined;
    this.#hub.publish({ kind: 'txns', txns: this.#viewsOf(this.#fresh), left: this.#left });
    this.#fresh = [];
    this.#left = 0;
  }
}
