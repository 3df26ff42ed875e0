import type { CreateKind } from '../writes/write.ts';
import type { JobKind } from './job.ts';
import type { PlanWarning } from './plan.ts';

/**
 * The counts that say why znodes were skipped, by the `detail` of their rows. These znodes also count as `skipped`. The
 * other skipped znodes are ephemeral.
 */
export const SKIP_COUNTS = {
  ENCODED: 'skippedEncoded',
  BINARY: 'skippedBinary',
  TEXT_ABSENT: 'skippedTextAbsent',
  KEEPER_SYSTEM_TREE: 'skippedSystem',
  excluded: 'skippedExcluded',
  leftOutLater: 'skippedLeftOut',
} as const;
export type SkipCount = (typeof SKIP_COUNTS)[keyof typeof SKIP_COUNTS];

/** Returns the count for the reason of a row; undefined unless it was skipped and is not ephemeral. */
export function skipCountOf(what: string, detail: string | null): SkipCount | undefined {
  const isListed = what === 'skipped' && detail !== null && Object.hasOwn(SKIP_COUNTS, detail);
  return isListed ? SKIP_COUNTS[detail as keyof typeof SKIP_COUNTS] : undefined;
}

/** The counts of a plan. Each kind of preview explains its own. */
export type PlanCount =
  | 'create'
  | 'change'
  | 'delete'
  | CreateKind
  | PlanWarning
  | 'same'
  | 'conflict'
  | 'skipped'
  | SkipCount
  | 'failed'
  | 'hidden'
  | 'kept'
  | 'masked'
  | 'uncompared'
  | 'aclNeeded'
  | 'aclIgnored'
  | 'remaining'
  | 'forbidden'
  | 'unticked'
  | 'nodes'
  | 'bytes'
  | 'withData'
  | 'owners'
  | 'watches'
  | 'replacements'
  | 'quotasLeft'
  | 'kindUnknown'
  | 'likelyContainers'
  | 'counters'
  | 'countersDue'
  | 'countersLost'
  | 'undoable'
  | 'undoTooLarge'
  | 'changesTooLarge';

/** The counts of every job that writes. */
type OutcomeCount =
  | 'same'
  | 'gone'
  | 'kept'
  | 'skipped'
  | SkipCount
  | 'failed'
  | 'changedSince'
  | 'keptParents'
  | 'inDoubt'
  | 'undoFull'
  | 'counterSteps'
  | 'countersRestored'
  | 'countersLost'
  | 'quotasLeft';

interface CountsOf {
  readonly aclPlan: PlanCount;
  readonly acl: OutcomeCount | 'set';
  readonly cleanupPlan:
    | PlanCount
    | 'managed'
    | 'maybeManaged'
    | 'notLock'
    | 'recent'
    | 'undated'
    | 'protected'
    | 'gone'
    | 'inUse'
    | 'changedSince'
    | 'ofApplications';
  readonly cleanup: OutcomeCount | 'deleted';
  readonly compare: 'differs' | 'onlyHere' | 'onlyOther' | 'uncompared' | 'equal' | 'skipped';
  readonly copyPlan: PlanCount;
  readonly copy: OutcomeCount | 'copied';
  readonly move: OutcomeCount | 'copied' | 'deleted';
  readonly deletePlan: PlanCount;
  readonly delete: OutcomeCount | 'deleted';
  readonly editPlan: PlanCount;
  readonly edit: OutcomeCount | 'changed';
  readonly export:
    | 'nodes'
    | 'bytes'
    | 'missed'
    | 'excluded'
    | 'hashless'
    | 'skipped'
    | 'hiddenName'
    | 'badFileName'
    | 'secrets'
    | 'withoutAcl'
    | 'withoutKind';
  readonly importPlan: PlanCount | 'overtaken';
  readonly import: OutcomeCount | 'created' | 'changed' | 'deleted' | 'notWritten' | 'leftOver';
  readonly replacePlan: PlanCount;
  readonly replace: OutcomeCount | 'changed' | 'masked';
  readonly restorePlan: PlanCount;
  readonly restore: CountsOf['import'];
  readonly search: 'looked' | 'names' | 'data' | 'hidden';
  readonly sizes: 'nodes' | 'bytes' | 'hidden';
  readonly undo: OutcomeCount | 'undone' | 'undoLost';
}

/** The names of the counts that a kind of job can have. */
export type CountName<Kind extends JobKind = JobKind> = CountsOf[Kind];

/** Codes with which a job lists a znode that has changed since its plan. */
export const CHANGED_SINCE_CODES: readonly (string | null)[] = [
  'BADVERSION',
  'RECREATED',
  'NODEEXISTS',
  'NONODE',
  'NOTEMPTY',
  'PARENT_CHANGED',
  'SUBTREE_CHANGED',
];
