import type { TxnView } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { factsOf, type ReplicaReader, type TxnFacts, type TxnListener } from '@vivarium/observe';

const RETAINED_TXNS_MAX = 1_000;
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

/** Keeps the newest transactions of the local replica in memory. */
export class RecentTxns implements TxnListener {
  readonly #views: TxnViews;
  readonly #reader: () => ReplicaReader | null;
  #retained: VisibleTxn[] = [];
  /**
   * Paths of the current transaction that were visible before it was applied. They are checked in advance, because the
   * transaction may delete the ACLs that decide visibility.
   */
  #before: readonly string[] = [];

  constructor(views: TxnViews, reader: () => ReplicaReader | null) {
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
  }

  /** Returns the newest transactions, oldest first. */
  latest(): TxnView[] {
    return this.#retained
      .slice(-RETAINED_TXNS_MAX)
      .map(({ facts, visible }) => this.#views.of(facts, (path) => visible.includes(path)));
  }

  #visibleOf(paths: readonly string[]): readonly string[] {
    const reader = this.#reader();
    const maySee = (path: string): boolean => reader?.maySee(path) === true;
    return paths.length <= PATHS_MAX && paths.every(maySee)
      ? paths
      : paths.slice(0, PATHS_MAX).filter(maySee);
  }
}
