import type {
  ChildrenPage,
  MomentView,
  PastChanges,
  PastMembers,
  PastSteps,
  RestorePlan,
  TxnTimeView,
} from '@vivarium/contract';
import { hex64, type Zxid } from '@vivarium/jute';
import { type PastTree, type PastTrees, subtreeSteps } from '@vivarium/observe';
import type { Masks } from '../../auth/access/masks.ts';
import { refuse } from '../../base/faults.ts';
import { snapshotSource } from '../../source/snapshot-source.ts';
import type { Status, Transactions, Writer } from '../../source/source.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import type { Hides } from '../../tree/masked-tree.ts';
import { planRestore } from '../../writes/jobs/works/plan-restore.ts';
import type { Activity } from '../activity/open-activity.ts';
import { type Both, Comparisons } from './compare.ts';
import { membersThen } from './members-then.ts';
import { type PastReaders, readersOf } from './moment.ts';
import { readMoment } from './past-time.ts';

/** Longest time to wait for a replica that has not received the newest transactions yet, ms. */
const CATCH_UP_MS = 2_000;

/** Two points in the tree's history to compare, each a zxid or a time. `with` is the later one; default: now. */
export interface ComparedMoments {
  readonly at: string;
  readonly with?: string;
}

/** Reads past states of the tree. Each `at` is a zxid or a time, as a string; see `moment` in the API contract. */
export interface Past {
  /** Resolves the zxid or time `at` to a transaction, and reports whether the tree at that point is available. */
  moment(at: string): Promise<MomentView>;
  /** Returns the leader and the members' states at the zxid or time `at`. @throws PAST_NOT_KEPT */
  members(at: string): Promise<PastMembers>;
  /** Returns readers for the tree as it was at the zxid or time `at`. @throws PAST_NOT_KEPT */
  readersAt(at: string): Promise<PastReaders>;
  /**
   * Returns a page of the children that exist at either of two points in time, and how each child changed.
   * @throws PAST_NOT_KEPT, NONODE
   */
  children(moments: ComparedMoments, path: string, after: string | undefined): Promise<ChildrenPage>;
  /** Returns what changed at and below a path between two points in time. @throws PAST_NOT_KEPT */
  changes(moments: ComparedMoments, path: string): Promise<PastChanges>;
  /**
   * Finds the closest transaction before `at` and the closest after it that changed the subtree at `path`.
   * @throws PAST_NOT_KEPT
   */
  steps(at: string, path: string): Promise<PastSteps>;
  /**
   * Returns the writes needed to restore a znode or, if `isWhole`, its whole subtree. `hides` returns which values
   * must not be compared for the person who asks.
   * @throws PAST_NOT_KEPT, NONODE
   */
  restorePlan(at: string, path: string, isWhole: boolean, hides: Hides): Promise<RestorePlan>;
}

export interface PastDeps {
  readonly trees: PastTrees;
  readonly status: Status;
  readonly transactions: Transactions;
  readonly writer: Writer;
  readonly masks: Masks;
  readonly aliases: SessionAliases;
  readonly events: Activity['events'];
}

export function openPast({ trees, status, transactions, writer, masks, aliases, events }: PastDeps): Past {
  let readers = new WeakMap<PastTree, PastReaders>();
  let comparisons = new Comparisons(transactions, masks.hides);
  masks.onChange(() => {
    readers = new WeakMap();
    comparisons = new Comparisons(transactions, masks.hides);
  });

  const zxidOf = async (at: string): Promise<number | null> => {
    const asked = readMoment(at);
    if ('zxid' in asked) return asked.zxid;
    return (await transactions.history?.txnAtTime(asked.timeMs))?.zxid ?? null;
  };
  const treeAt = async (at: string): Promise<PastTree | null> => {
    const zxid = await zxidOf(at);
    return zxid === null ? null : trees.at(zxid);
  };
  const keptAt = async (at: string): Promise<PastTree> => {
    const tree = await treeAt(at);
    if (tree === null) throw refuse('PAST_NOT_KEPT');
    return tree;
  };
  const bothOf = async (moments: ComparedMoments): Promise<Both> => {
    const then = await keptAt(moments.at);
    if (moments.with === undefined) return { then, later: comparisons.present() };
    const later = await keptAt(moments.with);
    // If `with` is earlier than `at`, compare `at` with itself, so that nothing differs.
    return { then, later: later.zxid < then.zxid ? then : later };
  };
  const oldest = async (): Promise<TxnTimeView | null> => {
    const { history } = transactions;
    const zxid = (await history?.oldestState()) ?? null;
    if (history === null || zxid === null) return null;
    // The oldest stored state is a snapshot, which has no timestamp. Use the first transaction after it instead.
    const first = await history.firstAfter(zxid);
    return first === null ? null : { zxid: hex64(first.zxid), atMs: first.timeMs };
  };

  return {
    async moment(at) {
      if (transactions.history === null) return { state: 'noTap', txn: null, from: null };
      const [tree, from] = await Promise.all([treeAt(at), oldest()]);
      if (tree !== null) return { state: 'kept', txn: { zxid: hex64(tree.zxid), atMs: tree.timeMs }, from };
      const zxid = await zxidOf(at);
      const isEarly = zxid === null || from === null || zxid < Number(from.zxid);
      return { state: isEarly ? 'tooEarly' : 'gap', txn: null, from };
    },
    members: async (at) => membersThen(await keptAt(at), events(), status.viewModel.current.members),
    async readersAt(at) {
      const tree = await keptAt(at);
      const known =
        readers.get(tree) ?? readersOf(snapshotSource(tree), masks.hides, (session) => aliases.of(session));
      readers.set(tree, known);
      return known;
    },
    children: async (moments, path, after) => comparisons.children(await bothOf(moments), path, after),
    changes: async (moments, path) => comparisons.changes(await bothOf(moments), path),
    async steps(at, path) {
      const { history, reader } = transactions;
      const zxid = await zxidOf(at);
      if (history === null || zxid === null) throw refuse('PAST_NOT_KEPT');
      if (reader?.maySee(path) !== true) return { before: null, after: null };
      const { before, after } = await subtreeSteps(history, path, zxid as Zxid);
      const viewOf = (txn: typeof before) => txn && { zxid: hex64(txn.zxid), atMs: txn.timeMs };
      return { before: viewOf(before), after: viewOf(after) };
    },
    async restorePlan(at, path, isWhole, hides) {
      const now = transactions.replica();
      if (now === null) throw refuse(transactions.history === null ? 'PAST_NOT_KEPT' : 'CONNECTIONLOSS');
      // Sync and let the replica catch up, so that the restore plan accounts for every acknowledged write.
      const client = writer.client();
      await client.sync('/');
      await now.reaches(client.lastZxid, CATCH_UP_MS);
      return planRestore(await keptAt(at), now, path, isWhole, hides);
    },
  };
}
