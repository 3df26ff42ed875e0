import type { UndoView } from '@vivarium/contract';
import { parentOrNull } from '@vivarium/jute';
import type { Inverse } from '../../guard/inverse.ts';
import { counterPlan, SequenceCounters } from '../sequence-counters.ts';

/** Returns the parents of the znodes that these steps create. */
export function parentsIn(steps: readonly Inverse[]): Set<string> {
  return new Set(steps.flatMap(({ op, path }) => (op === 'create' ? (parentOrNull(path) ?? []) : [])));
}

/** Whether even a single step must run as a job, because raising a sequence counter can take long. */
export function needsJob(step: Inverse): boolean {
  return step.op === 'create' && step.counter !== undefined;
}

/** Returns what an undo can and cannot bring back of the kinds and sequence counters of deleted znodes. */
export async function undoLimits(
  steps: readonly Inverse[],
): Promise<Pick<UndoView, 'kindUnknown' | 'counters'>> {
  const creates = steps.filter((step) => step.op === 'create');
  const parents = parentsIn(creates);
  const counters = new SequenceCounters();
  for (const step of creates) counters.see({ ...step, hasChildren: parents.has(step.path) }, true);
  const shortfalls = await counters.planned();
  const kindUnknown = creates.filter(({ kindKnown }) => kindKnown === false).length;
  return {
    ...(kindUnknown === 0 ? {} : { kindUnknown }),
    ...(shortfalls.length === 0 ? {} : { counters: counterPlan(shortfalls) }),
  };
}
