import type { AclView } from '@vivarium/contract';
import { sha256 } from '../../storage/audit/audit-log.ts';
import { isStoredAs } from '../acl/acl-rules.ts';
import { provenIdentities, type SessionIdentities } from '../acl/lock-out.ts';
import { type CurrentNode, type CurrentNodeResult, isSameData } from '../plans/current-node.ts';
import {
  bytesOf,
  type ChangeStep,
  type CreateStep,
  type DeleteStep,
  mismatchCode,
  type WriteStep,
  withoutChildren,
} from '../plans/step.ts';
import { isUnheard } from '../undo/undo-step.ts';

/** Why a step is not carried out: its znode has `changed` since the plan, or the step `failed` for another reason. */
export interface Obstacle {
  readonly is: 'changed' | 'failed';
  readonly code: string;
}

/**
 * The decision on a step. `same`: the znode already is what the step would make it, for example after an earlier run of
 * the job. Of a change, only its data or its ACL may be `due`.
 */
export type StepVerdict =
  | { readonly is: 'due'; readonly data?: boolean; readonly acl?: boolean }
  | { readonly is: 'same' }
  | { readonly is: 'gone' }
  | Obstacle;

export const changedObstacle = (code: string): Obstacle => ({ is: 'changed', code });
export const failedObstacle = (code: string): Obstacle => ({ is: 'failed', code });

/**
 * Compares a step with its znode.
 * @param mayCompare false for a masked value, whose equality would confirm a guess
 */
export function evaluateStep(
  step: WriteStep,
  current: CurrentNodeResult,
  mayCompare: boolean,
  us: SessionIdentities,
): StepVerdict {
  if (current === 'NOAUTH') return failedObstacle(current);
  if (step.op === 'create')
    return current === null ? { is: 'due' } : evaluateExisting(step, current, mayCompare, us);
  if (step.op === 'delete') return current === null ? { is: 'gone' } : evaluateDelete(step, current);
  return current === null ? changedObstacle('NONODE') : evaluateChange(step, current, mayCompare, us);
}

/** Whether a znode has an ACL, or will have it once its temporary entry is removed. */
export function hasAcl(current: CurrentNode, acl: readonly AclView[], us: SessionIdentities): boolean {
  return current.acl.entries !== null && isStoredAs(current.acl.entries, acl, provenIdentities(us));
}

function hasData({ value }: CurrentNode, stored: string | null, mayCompare: boolean): boolean {
  return (
    value.is === 'known' && (mayCompare || !value.data?.length) && isSameData(value.data, bytesOf(stored))
  );
}

function evaluateExisting(
  step: CreateStep,
  current: CurrentNode,
  mayCompare: boolean,
  us: SessionIdentities,
): StepVerdict {
  if (current.stat.czxid === step.survivor) return { is: 'same' };
  const isSame =
    current.made.kind !== 'ephemeral' &&
    hasData(current, step.data, mayCompare) &&
    (current.isUnfinished || hasAcl(current, step.acl, us));
  return isSame ? { is: 'same' } : changedObstacle('NODEEXISTS');
}

function evaluateChange(
  step: ChangeStep,
  current: CurrentNode,
  mayCompare: boolean,
  us: SessionIdentities,
): StepVerdict {
  const { stat, value } = current;
  const { czxid, version = stat.version, aversion = stat.aversion } = step.expects;
  if (stat.czxid !== czxid) return changedObstacle('RECREATED');
  if (step.data !== undefined && value.is !== 'known') return failedObstacle('NOAUTH');
  // Only an undo finds a lower version: Vivarium was killed before it sent the write.
  if (stat.version < version || stat.aversion < aversion) return { is: 'same' };
  if (
    step.sentSha256 !== undefined &&
    stat.version === version &&
    sha256((value.is === 'known' && value.data) || '') !== step.sentSha256
  )
    return { is: 'same' };
  if (
    step.sentAcl &&
    stat.aversion === aversion &&
    current.acl.entries !== null &&
    !isStoredAs(current.acl.entries, step.sentAcl, us)
  )
    return changedObstacle('BADVERSION');
  const isDataKnown =
    stat.version === version || (step.data !== undefined && hasData(current, step.data.after, mayCompare));
  const isAclKnown =
    stat.aversion === aversion || (step.acl !== undefined && hasAcl(current, step.acl.after, us));
  if (!isDataKnown || !isAclKnown) return changedObstacle('BADVERSION');
  const data = step.data !== undefined && stat.version === version;
  const acl = step.acl !== undefined && stat.aversion === aversion;
  return data || acl ? { is: 'due', data, acl } : { is: 'same' };
}

function evaluateDelete({ expects, unheard }: DeleteStep, current: CurrentNode): StepVerdict {
  if (unheard !== undefined) {
    if (current.value.is !== 'known') return failedObstacle('NOAUTH');
    if (!isUnheard(unheard, current.value.data, current.stat)) return { is: 'same' };
    return current.stat.aversion > (unheard.aversion ?? Infinity)
      ? changedObstacle('BADVERSION')
      : { is: 'due' };
  }
  // The job itself deletes the children of a znode that had any. An unfinished znode lacks its last ACL version.
  const own = expects.numChildren === 0 ? expects : withoutChildren(expects);
  const code = mismatchCode(
    current.isUnfinished ? { ...own, aversion: current.stat.aversion } : own,
    current.stat,
  );
  return code === null ? { is: 'due' } : changedObstacle(code);
}
