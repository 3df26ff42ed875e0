import type { ApplicationInstance } from '@vivarium/applications';
import {
  backupOfMoment,
  type ChildrenPage,
  type MomentView,
  type PastChanges,
  type PastMembers,
  type PastSteps,
} from '@vivarium/contract';
import { hex64, type Zxid } from '@vivarium/jute';
import { type PastTree, subtreeSteps } from '@vivarium/observe';
import type { HistoryMaskRules } from '../../auth/access/masks.ts';
import { apiError } from '../../base/faults.ts';
import { snapshotSource } from '../../source/snapshot-source.ts';
import type { Status, Transactions, Writer } from '../../source/source.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { kindsOf } from '../../tree/node-kind.ts';
import { countRestore, presentOf, type RestoreCounts } from '../../writes/operations/restore-plan.ts';
import type { Activity } from '../activity/open-activity.ts';
import { Comparisons, type LaterTree } from './compare.ts';
import { membersThen } from './members-then.ts';
import { type PastReaders, readersOf } from './moment.ts';
import { MomentResolver, type MomentsDeps } from './moments.ts';

/** Longest time to wait for a replica that has not received the newest transactions yet, ms. */
const CATCH_UP_MS = 2_000;

/** Two points in the tree's history to compare, each a zxid or a time. `with` is the later one; default: now. */
export interface ComparedMoments {
  readonly at: string;
  readonly with?: string;
}

/** Reads past states of the tree. Each `at` is a zxid, a time or a backup, as a string; see `moment` in the API contract. */
export interface PastTreeReader {
  /** Resolves the zxid or time `at` to a transaction, and reports whether the tree at that point is available. */
  moment(at: string): Promise<MomentView>;
  /** Returns the leader and the members' states at the zxid or time `at`. @throws PAST_NOT_KEPT */
  members(at: string): Promise<PastMembers>;
  /** Returns the tree at `at`, without masks. @throws PAST_NOT_KEPT; for a backup NOT_FOUND, BACKUP_DAMAGED */
  treeAt(at: string): Promise<PastTree>;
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
   * Counts the writes needed to restore a znode or, if `isWhole`, its whole subtree. `isMasked` returns which values
   * must not be compared for the person who asks.
   * @throws PAST_NOT_KEPT, NONODE
   */
  restorePlan(at: string, path: string, isWhole: boolean, isMasked: MaskPredicate): Promise<RestoreCounts>;
}

/** The part of `PastTreeReader` that needs no running ensemble. */
export type PastReader = Omit<PastTreeReader, 'members' | 'restorePlan'>;

export interface PastReaderDeps extends MomentsDeps {
  readonly masks: HistoryMaskRules;
  readonly aliases: SessionAliases;
  readonly declaredApplications?: readonly ApplicationInstance[];
}

export interface PastDeps extends PastReaderDeps {
  readonly status: Status;
  readonly transactions: Transactions;
  readonly writer: Writer;
  readonly events: Activity['events'];
}

export function openPast(deps: PastDeps): PastTreeReader {
  const { status, transactions, writer, events } = deps;
  const reader = openPastReader(deps);
  return {
    ...reader,
    async members(at) {
      const tree = await reader.treeAt(at);
      // The recorded leaders may be those of another ensemble with the same epochs.
      return membersThen(tree, tree.origin === undefined ? events() : [], status.viewModel.current.members);
    },
    async restorePlan(at, path, isWhole, isMasked) {
      const past = await reader.treeAt(at);
      // Sync and let the replica catch up, so that the restore plan accounts for every acknowledged write.
      const client = writer.client();
      await client.sync('/');
      const replica = transactions.replica();
      const isCurrent = (await replica?.reaches(client.lastZxid, CATCH_UP_MS)) === true;
      const ensemble = { tree: writer.tree, kindOf: kindsOf(() => transactions.replica()) };
      const read = presentOf(isCurrent ? replica : null, ensemble);
      return countRestore({ past, path, below: isWhole, read, visibility: { hides: isMasked } });
    },
  };
}

export function openPastReader(deps: PastReaderDeps): PastReader {
  const { transactions, masks, aliases } = deps;
  let readers = new WeakMap<PastTree, PastReaders>();
  let comparisons = new Comparisons(transactions, masks.hadMask);
  masks.onChange(() => {
    readers = new WeakMap();
    comparisons = new Comparisons(transactions, masks.hadMask);
  });
  const moments = new MomentResolver(deps, (tree) => readers.delete(tree));

  const readersOfTree = (tree: PastTree): PastReaders => {
    return readers.getOrInsertComputed(tree, () =>
      readersOf(
        snapshotSource(tree),
        masks.hadMask,
        (session) => aliases.of(session),
        deps.declaredApplications,
      ),
    );
  };
  /** `later` is null if a backup is compared with an ensemble that cannot be read. */
  const bothOf = async (requested: ComparedMoments): Promise<{ then: PastTree; later: LaterTree | null }> => {
    const then = await moments.storedTreeAt(requested.at);
    if (requested.with === undefined) {
      const later = moments.isWalked(then) ? await moments.liveTree(then) : comparisons.present();
      return { then, later };
    }
    const later = await moments.storedTreeAt(requested.with);
    // If `with` is earlier than `at`, compare `at` with itself, so that nothing differs.
    const isEarlier = (then.origin ?? later.origin) === undefined && later.zxid < then.zxid;
    return { then, later: isEarlier ? then : later };
  };

  return {
    moment: (at) => moments.view(at),
    treeAt: (at) => moments.storedTreeAt(at),
    readersAt: async (at) => readersOfTree(await moments.storedTreeAt(at)),
    async children(requested, path, after) {
      const { then, later } = await bothOf(requested);
      if (later !== null) return comparisons.children({ then, later }, path, after);
      return readersOfTree(then).reader.children(path, after, { order: 'name', isDescending: false });
    },
    async changes(requested, path) {
      const { then, later } = await bothOf(requested);
      if (later === null) throw moments.whyNotCompared(then);
      return comparisons.changes({ then, later }, path);
    },
    async steps(at, path) {
      if (backupOfMoment(at) !== null) return { before: null, after: null };
      const { history, reader } = transactions;
      const zxid = await moments.zxidOf(at);
      if (history === null || zxid === null) throw apiError('PAST_NOT_KEPT');
      if (reader?.maySee(path) !== true) return { before: null, after: null };
      const { before, after } = await subtreeSteps(history, path, zxid as Zxid);
      const viewOf = (txn: typeof before) => txn && { zxid: hex64(txn.zxid), atMs: txn.timeMs };
      return { before: viewOf(before), after: viewOf(after) };
    },
  };
}
