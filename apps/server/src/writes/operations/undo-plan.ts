import { inParallel } from '@vivarium/base';
import { ZooKeeperError } from '@vivarium/client';
import { COUNTER_STEPS_MAX, type UndoView } from '@vivarium/contract';
import { parentOf, parentOrNull } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import { FaultError } from '../../base/faults.ts';
import { orRefusal } from '../../tree/tree-reader.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';
import { counterPlan, type LookUp, SequenceCounters } from '../jobs/sequence-counters.ts';
import { lookUpIn } from '../plans/current-node.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import type { WriteStep } from '../plans/step.ts';
import { type ReplacedContent, UndoSize } from '../plans/undo-size.ts';
import { emptiedAncestors, storedParents } from '../undo/emptied-ancestors.ts';
import { unmaskedPaths } from '../undo/permit-undo.ts';
import { rebaseSteps } from '../undo/rebase.ts';
import type { NodeUndoStep, Recreation, UndoStep } from '../undo/undo-step.ts';
import { planCounters } from './counter-steps.ts';
import { withLostParents } from './lost-parents.ts';

const CHUNK = 256;
const IN_FLIGHT = 32;
const PATHS_LISTED = 10;

/** Plans an undo from its record. A step applies only if the znode is still as the undone write left it. */
export async function planUndo({ job, context, draft }: PlannerContext<'undo'>): Promise<void> {
  const { id } = job.spec.body;
  const { steps, lost } = await context.undo.readRecord(id);
  // Jobs never set quotas, so this filter only narrows the type.
  const stored = parentsFirst(
    (await rebaseSteps(context.undo, id, steps)).filter((step) => step.op !== 'setQuota'),
  );
  const ancestors = storedParents(stored);
  const all =
    lost === 0 ? stored : await job.withRetry(() => withLostParents(stored, ancestors, context.tree));
  const { report } = draft;
  report.names('create', 'change', 'delete');
  const parents = parentsIn(all);
  const created = new Set(all.flatMap(({ op, path }) => (op === 'create' ? path : [])));
  const lookUp = lookUpIn(job, context);
  const emptied = await emptiedSince(ancestors, lookUp);
  // An emptied parent may be removed at any moment, so its counter is planned as if it were. If not, that is a no-op.
  const shortfalls = await countersOf([...emptied.values(), ...all]).planned(async (path) => {
    const isNew =
      created.has(path) || (emptied.has(path) && (emptied.get(path)?.counter ?? 0) <= COUNTER_STEPS_MAX);
    return isNew ? null : lookUp(path);
  });
  const unmasked = unmaskedPaths(context.ensembleHandles.current.rules(), steps);
  const lastCreate = all.findLast(({ op }) => op === 'create');
  for (const [index, undoStep] of all.entries()) {
    if (index % CHUNK === 0) await draft.flush();
    const step = stepOf(undoStep, parents);
    const isUnmasking = 'data' in undoStep && unmasked.has(step.path);
    draft.add(isUnmasking ? { ...step, warnings: ['unmasked'] } : step, replacedBy(undoStep));
    report.add(step.op);
    if (undoStep.op === 'create' && undoStep.kindKnown === false) report.add('kindUnknown');
    if (undoStep === lastCreate) planCounters(draft, shortfalls);
  }
}

/** Returns the stored parents that the servers have removed since the write, or may remove because they are empty. */
async function emptiedSince(
  stored: ReadonlyMap<string, Recreation>,
  lookUp: LookUp,
): Promise<Map<string, Recreation>> {
  const current = new Map(
    await inParallel([...stored.keys()], IN_FLIGHT, async (path) => [path, await lookUp(path)] as const),
  );
  const empty = new Set(current.keys().filter((path) => current.get(path)?.stat.numChildren === 0));
  const above = await emptiedAncestors(empty, async (path) => current.get(path) ?? null);
  return new Map(
    [...stored].filter(
      ([path, { write }]) =>
        empty.has(path) || above.has(path) || current.get(path)?.stat.czxid !== Number(write?.czxid),
    ),
  );
}

/** Moves the create of each parent before those of its children. `EmptiedParents` may have stored them out of order. */
function parentsFirst(steps: readonly NodeUndoStep[]): NodeUndoStep[] {
  const paths = parentsIn(steps);
  const parents = new Map<string | null, NodeUndoStep>();
  for (const step of steps.toReversed())
    if (step.op === 'create' && paths.has(step.path)) parents.set(step.path, step);
  const ordered = new Set<NodeUndoStep>();
  const add = (step: NodeUndoStep): void => {
    const parent = step.op === 'create' ? parents.get(parentOrNull(step.path)) : undefined;
    if (parent !== undefined && !ordered.has(parent)) add(parent);
    ordered.add(step);
  };
  for (const step of steps) add(step);
  return [...ordered];
}

/** Returns the step that applies an entry of an undo record. */
export function stepOf(undoStep: NodeUndoStep, parents: ReadonlySet<string>): WriteStep {
  const { path } = undoStep;
  if (undoStep.op === 'create') {
    const { data, acl, kind, ttlMs, counter, write } = undoStep;
    const survivor = write?.isUnconfirmed && write.czxid !== undefined ? Number(write.czxid) : undefined;
    return { op: 'create', path, data, acl, kind, ttlMs, counter, hasChildren: parents.has(path), survivor };
  }
  const { version } = undoStep;
  if (undoStep.czxid === null) {
    const { write: _, ...unheard } = undoStep;
    return { op: 'delete', path, expects: { version }, bytes: undoStep.sentBytes, unheard };
  }
  const czxid = Number(undoStep.czxid);
  switch (undoStep.op) {
    case 'delete': {
      const { aversion } = undoStep;
      return {
        op: 'delete',
        path,
        expects: { czxid, version, ...(aversion === undefined ? {} : { aversion }) },
        bytes: undoStep.sentBytes,
      };
    }
    case 'setData': {
      const data = { before: null, after: undoStep.data };
      return {
        op: 'change',
        path,
        expects: { czxid, version },
        data,
        sentSha256: undoStep.sentSha256,
        isAtomic: undoStep.isAtomic,
      };
    }
    case 'setACL': {
      const acl = { before: null, after: undoStep.acl };
      const warnings = undoStep.isWider === true ? (['wider'] as const) : [];
      return {
        op: 'change',
        path,
        expects: { czxid, aversion: version },
        acl,
        warnings,
        sentAcl: undoStep.sentAcl,
      };
    }
  }
}

/** Returns the parents of the znodes that these steps create. */
export function parentsIn(steps: readonly UndoStep[]): Set<string> {
  const parents = new Set<string>();
  for (const { op, path } of steps) if (op === 'create' && path !== '/') parents.add(parentOf(path));
  return parents;
}

/** Whether even a single step must run as a job: its write may not have been sent, or a counter can take long. */
export function needsJob(step: UndoStep): boolean {
  return 'sentSha256' in step || 'sentAcl' in step || (step.op === 'create' && step.counter !== undefined);
}

function replacedBy(undoStep: NodeUndoStep): ReplacedContent {
  return { bytes: 'sentBytes' in undoStep ? undoStep.sentBytes : 0 };
}

/** Whether an undo is too large to be undone in turn. */
function isFinal(steps: readonly UndoStep[]): boolean {
  const size = new UndoSize();
  const parents = parentsIn(steps);
  for (const step of steps) if (step.op !== 'setQuota') size.add(stepOf(step, parents), replacedBy(step));
  return size.excess !== null;
}

/** Returns what an undo cannot bring back, and how many ACLs it widens. */
export async function undoLimits(
  steps: readonly UndoStep[],
  reader: ZnodeReader,
  mayEdit: (path: string) => boolean,
): Promise<
  Pick<UndoView, 'kindUnknown' | 'counters' | 'wider' | 'missingParents' | 'restoredParents' | 'isFinal'>
> {
  const shortfalls = await countersOf(steps).planned();
  const kindUnknown = steps.filter((step) => step.op === 'create' && step.kindKnown === false).length;
  const wider = new Set(steps.flatMap((step) => (step.op === 'setACL' && step.isWider ? step.path : [])))
    .size;
  const emptied = storedParents(steps);
  const isRestored = (path: string): boolean => emptied.has(path) && mayEdit(path);
  const missing = await missingParentsOf(steps, reader);
  const missingParents = missing.filter((path) => !isRestored(path)).slice(0, PATHS_LISTED);
  const restoredParents = missing.filter(isRestored).slice(0, PATHS_LISTED);
  return {
    ...(kindUnknown === 0 ? {} : { kindUnknown }),
    ...(shortfalls.length === 0 ? {} : { counters: counterPlan(shortfalls) }),
    ...(wider === 0 ? {} : { wider }),
    ...(missingParents.length === 0 ? {} : { missingParents }),
    ...(restoredParents.length === 0 ? {} : { restoredParents }),
    ...(isFinal(steps) ? { isFinal: true } : {}),
  };
}

/** Returns the missing ancestors of what these steps create, up to the first that the record has not stored. */
export async function missingParentsOf(steps: readonly UndoStep[], reader: ZnodeReader): Promise<string[]> {
  const needed = parentsIn([...steps, ...storedParents(steps).values()]);
  for (const { op, path } of steps) if (op === 'create') needed.delete(path);
  // The record can also be shown without a connection, and the undo itself checks again.
  const stats = await inParallel([...needed], IN_FLIGHT, (path) => orRefusal(() => reader.stat(path))).catch(
    nullIf(ZooKeeperError, FaultError),
  );
  return [...needed].filter((_, index) => stats?.[index] === null);
}

function countersOf(steps: readonly UndoStep[]): SequenceCounters {
  const parents = parentsIn(steps);
  const counters = new SequenceCounters();
  for (const step of steps)
    if (step.op === 'create') counters.see({ hasChildren: parents.has(step.path), ...step }, true);
  return counters;
}
