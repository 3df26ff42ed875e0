import { inParallel } from '@vivarium/base';
import { ZooKeeperError } from '@vivarium/client';
import type { StatView } from '@vivarium/contract';
import { parentOrNull } from '@vivarium/jute';
import { nullIf } from '@vivarium/platform';
import { FaultError } from '../../base/faults.ts';
import { orRefusal } from '../../tree/tree-reader.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';
import type { UndoStep } from './undo-step.ts';

const IN_FLIGHT = 32;

/**
 * Returns the steps that an undo would skip now, because their znodes have changed since the write; null if they
 * cannot be read.
 * @param steps the first steps of a record, rebased
 */
export async function overtakenSteps(
  steps: readonly UndoStep[],
  reader: ZnodeReader,
): Promise<Set<UndoStep> | null> {
  // The record can also be shown without a connection, and the undo itself checks again.
  const stats = await inParallel(steps, IN_FLIGHT, ({ path }) => orRefusal(() => reader.stat(path))).catch(
    nullIf(ZooKeeperError, FaultError),
  );
  if (stats === null) return null;
  const overtaken = new Set<UndoStep>();
  for (const [index, step] of steps.entries()) {
    const stat = stats[index];
    const due = steps.slice(0, index).filter((each) => !overtaken.has(each));
    if (stat === undefined || typeof stat === 'string' || due.some((each) => prepares(each, step))) continue;
    const deleted = due.filter(({ op, path }) => op === 'delete' && parentOrNull(path) === step.path);
    if (isOvertaken(step, stat, deleted.length)) overtaken.add(step);
  }
  return overtaken;
}

/** Whether an earlier step changes the state that a step expects. The data and the ACL have a version each. */
function prepares(earlier: UndoStep, step: UndoStep): boolean {
  const ops = [earlier.op, step.op];
  return earlier.path === step.path && !(ops.includes('setData') && ops.includes('setACL'));
}

function isOvertaken(step: UndoStep, stat: StatView | null, deletedChildren: number): boolean {
  if (step.op === 'setQuota') return false;
  if (step.op === 'create') return stat !== null;
  if (step.czxid === null) return false;
  if (stat === null || BigInt(stat.czxid) !== BigInt(step.czxid)) return true;
  if (step.op === 'setACL') return stat.aversion !== step.version;
  if (stat.version !== step.version) return true;
  return (
    step.op === 'delete' &&
    (stat.numChildren > deletedChildren || stat.aversion > (step.aversion ?? Infinity))
  );
}
