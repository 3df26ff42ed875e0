import { setImmediate as pause } from 'node:timers/promises';
import { inParallel } from '@vivarium/base';
import { OPEN_ACL } from '@vivarium/client';
import { type AclView, isMaskedAcl, type PlanWarning } from '@vivarium/contract';
import { isWithin, Perms, parentOf, type Stat } from '@vivarium/jute';
import type { NodeKind } from '../../tree/node-kind.ts';
import { replicaTree } from '../../tree/replica-tree.ts';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import { isOpenAcl } from '../acl/acl-rules.ts';
import { type Sources, sourceNodeOf } from '../jobs/read-subtree.ts';
import { SequenceCounters } from '../jobs/sequence-counters.ts';
import { readCurrent } from '../plans/current-node.ts';
import type { Needs, Retrier, StepChecks } from '../plans/step-checks.ts';
import { toUndoDelete } from '../plans/undo-needs.ts';
import { emptiedAncestors } from '../undo/emptied-ancestors.ts';

const IN_FLIGHT = 128;
/** Answers from memory never wait, so other requests get a turn after this many znodes. */
const PAUSE_EVERY = 2_000;
/** The warnings of a znode that an undo may not bring back, and with it its descendants. */
const MAY_STAY_MISSING: readonly PlanWarning[] = ['noUndo', 'undoDenied', 'undoOversized', 'undoOverQuota'];

export interface NodeToDelete {
  readonly path: string;
  /** Null if the server refuses it. Such a znode cannot be deleted conditionally, so the job leaves it. */
  readonly stat: Stat | null;
  readonly made: NodeKind;
  /** The ACL that belongs to `stat`, if the planner has read it already. */
  readonly storedAcl?: readonly AclView[] | undefined;
}

type Acl = readonly AclView[] | null;

/** The ACLs of znodes and of their parents. Only those that are not open take memory. */
type AclOf = (path: string) => Acl;

export interface DeleteScope {
  /** Target path of a move. Its ancestors do not become empty. */
  readonly target: string | null;
  /** Whether the author has the right to write at a path. */
  readonly mayEdit: (path: string) => boolean;
}

export interface EvaluatedDeletes {
  /** The znodes that would stay missing, each with the nearest ancestor that is the cause. */
  readonly lost: ReadonlyMap<string, string>;
  readonly aclOf: AclOf;
  /** The znodes that are known to stay. */
  readonly remaining: ReadonlySet<string>;
  /** The other znodes that will stay, unless the servers do not check ACLs. */
  readonly forbidden: ReadonlySet<string>;
  /** Has only the znodes with a warning. */
  readonly warnings: ReadonlyMap<string, readonly PlanWarning[]>;
}

/** Predicts which of these deletes the servers refuse, and which znodes an undo would not bring back. Children come first. */
export async function evaluateDeletes(
  job: Retrier,
  sources: Sources,
  checks: StepChecks,
  all: readonly NodeToDelete[],
  { target, mayEdit }: DeleteScope,
): Promise<EvaluatedDeletes> {
  const deleted = new Set(all.map(({ path }) => path));
  const above = await emptiedAncestors(deleted, async (path) => {
    if (target !== null && isWithin(target, path)) return null;
    const stat = orNull(await job.withRetry(() => sources.tree.stat(path)));
    return stat && { path, stat, made: await sources.kindOf(path, stat) };
  });
  const removed: NodeToDelete[] = [...all, ...above.values()];
  const aclOf = await readAcls(job, sources, removed);
  const hidden = new Set<string>();
  const doubtful = removed.filter(({ path }) => !isSurelyShown(aclOf(path), checks));
  await inParallel(doubtful, IN_FLIGHT, async ({ path }) => {
    if (await job.withRetry(() => isHidden(sources.tree, path))) hidden.add(path);
  });
  const unreadable = all.filter(({ path }) => hidden.has(path));
  const { refused, isEnforced } = await findRefused(job, sources, all, unreadable);
  for (const { path } of all) {
    if (refused.has(path) || checks.denies(Perms.delete, aclOf(parentOf(path)))) deleted.delete(path);
    if (!deleted.has(path)) deleted.delete(parentOf(path));
  }
  // The servers also remove an emptied znode whose own delete they reject.
  const undeleted = new Map(
    removed.filter(({ path }) => !deleted.has(path)).map((node) => [node.path, node]),
  );
  const emptied = await emptiedAncestors(deleted, async (path) => {
    const node = undeleted.get(path);
    return node?.stat ? { ...node, stat: node.stat } : null;
  });
  const counted = checks.hasQuotas ? await withCounters(removed) : new Set<string>();
  const needsOf = ({ path, stat, made }: NodeToDelete): Needs => {
    const bytes = stat?.dataLength ?? 0;
    const of = aclOf(parentOf(path));
    const create = toUndoDelete(
      path,
      bytes,
      made.ttlMs,
      aclOf(path),
      deleted.has(parentOf(path)) ? null : of,
    );
    const isRecorded = made.kind !== 'ephemeral' && !hidden.has(path);
    const undo = isRecorded ? Object.assign(create, { raisesCounter: counted.has(path) }) : undefined;
    return { path, perms: Perms.delete, of, nodes: -1, bytes: -bytes, undo };
  };
  const warnings = new Map<string, PlanWarning[]>();
  const lost = new Map<string, string>();
  const remaining = new Set<string>();
  const occupied = new Set<string>();
  const forbidden = new Set<string>();
  const aboveForbidden = new Set<string>();
  for (const [index, node] of all.entries()) {
    const { path } = node;
    if (index % PAUSE_EVERY === PAUSE_EVERY - 1) await pause();
    let own = await checks.warningsOf(needsOf(node));
    if (refused.has(path) && !own.includes('denied')) own.push('denied');
    if (hidden.has(path)) own.push('noUndo');
    if (occupied.has(path) || own.includes('belowProtected') || (isEnforced && own.includes('denied'))) {
      remaining.add(path);
      occupied.add(parentOf(path));
      own = own.filter((each) => each === 'denied' || each === 'belowProtected');
    } else if (aboveForbidden.has(path) || own.includes('denied')) {
      forbidden.add(path);
      aboveForbidden.add(parentOf(path));
    }
    if (own.length > 0) warnings.set(path, own);
    if (own.some((each) => MAY_STAY_MISSING.includes(each)) && deleted.has(path)) lost.set(path, path);
  }
  for (const [path, node] of emptied)
    if (hidden.has(path) || !mayEdit(path) || (await checks.undoWarningOf(needsOf(node))) !== null)
      lost.set(path, path);
  for (const { path, made } of lost.size === 0 ? [] : removed.toReversed()) {
    const cause = lost.get(parentOf(path));
    if (cause === undefined || lost.has(path) || made.kind === 'ephemeral') continue;
    lost.set(path, cause);
    if (deleted.has(path) && !remaining.has(path))
      warnings.set(path, [...(warnings.get(path) ?? []), 'undoNeedsParent']);
  }
  return { aclOf, warnings, lost, remaining, forbidden };
}

/**
 * Finds the znodes that the job cannot delete because it cannot read their stat or list their children. `isEnforced` says
 * whether the servers have refused a read, which proves that they check ACLs. With `skipACL`, they do not.
 */
async function findRefused(
  job: Retrier,
  sources: Sources,
  all: readonly NodeToDelete[],
  hidden: readonly NodeToDelete[],
): Promise<{ refused: ReadonlySet<string>; isEnforced: boolean }> {
  const refused = new Set(all.flatMap(({ path, stat }) => (stat === null ? path : [])));
  const parents = new Set(hidden.length === 0 ? [] : all.map(({ path }) => parentOf(path)));
  let isEnforced = refused.size > 0;
  await inParallel(hidden, IN_FLIGHT, async ({ path }) => {
    // The replica knows a stat that the servers may refuse.
    const current = await job.withRetry(() => readCurrent(sources, path));
    if (current === null || (current !== 'NOAUTH' && current.value.is === 'known')) return;
    isEnforced = true;
    if (current === 'NOAUTH' || (current.stat.numChildren > 0 && !parents.has(path))) refused.add(path);
  });
  return { refused, isEnforced };
}

async function readAcls(job: Retrier, sources: Sources, nodes: readonly NodeToDelete[]): Promise<AclOf> {
  const replica = sources.replica();
  const tree = replica === null ? sources.tree : replicaTree(() => replica);
  const restricted = new Map<string, Acl>();
  const note = (path: string, acl: Acl): void => {
    if (acl === null || !isOpenAcl(acl)) restricted.set(path, acl);
  };
  const unreadPaths = new Set<string>();
  for (const { path, storedAcl } of nodes) {
    unreadPaths.add(parentOf(path));
    if (storedAcl === undefined) unreadPaths.add(path);
    else {
      note(path, storedAcl);
      unreadPaths.delete(path);
    }
  }
  const paths = [...unreadPaths];
  for (let from = 0; from < paths.length; from += PAUSE_EVERY) {
    await inParallel(paths.slice(from, from + PAUSE_EVERY), IN_FLIGHT, async (path) => {
      note(path, orNull(await job.withRetry(() => tree.acl(path)))?.acl ?? null);
    });
    await pause();
  }
  return (path) => (restricted.has(path) ? (restricted.get(path) ?? null) : OPEN_ACL);
}

/** Returns the znodes whose sequence counter an undo would raise. */
async function withCounters(nodes: readonly NodeToDelete[]): Promise<Set<string>> {
  const counters = new SequenceCounters();
  for (const { path, stat, made } of nodes)
    if (stat !== null && made.kind !== 'ephemeral') counters.see(sourceNodeOf({ path, stat, made }), true);
  return new Set((await counters.planned()).map(({ path }) => path));
}

function isSurelyShown(acl: readonly AclView[] | null, checks: StepChecks): boolean {
  return acl !== null && (isOpenAcl(acl) || (!isMaskedAcl(acl) && checks.isReadable(acl)));
}

/** Whether the ensemble withholds the data or a part of the ACL, without which no undo can create a znode again. */
async function isHidden(ensemble: TreeReader, path: string): Promise<boolean> {
  // Only the servers know all logins, and whether they check ACLs at all.
  const [data, list] = await Promise.all([ensemble.data(path), ensemble.acl(path)]);
  return data === 'NOAUTH' || list === 'NOAUTH' || isMaskedAcl(orNull(list)?.acl ?? []);
}
