import { inParallel } from '@vivarium/base';
import { isWithin, isWithinAny, movedPath, parentOf } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';
import { systemPathOf } from '../jobs/ensemble-handles.ts';
import { syncWithLeader } from '../jobs/read-subtree.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { missingParent } from '../plans/wanted-node.ts';
import type { TargetPlanner } from './target-planner.ts';

const IN_FLIGHT = 32;

/**
 * Plans the parents that the copies of selected subtrees need, and returns the subtrees whose place is free. They keep
 * their paths relative to the job's, so equal names cannot collide, and masks and undo follow a move as for one subtree.
 *
 * @throws TARGET_INSIDE
 */
export async function placeSelection(
  { job, context, draft }: PlannerContext,
  planner: TargetPlanner,
  selected: readonly string[],
  target: string,
): Promise<string[]> {
  const placeOf = (path: string): string => movedPath(path, job.spec.path, target);
  const sources = new Set(selected);
  if (selected.some((path) => isWithinAny(placeOf(path), sources))) throw apiError('TARGET_INSIDE');
  await syncWithLeader(job, context);
  const exist = (paths: readonly string[]): Promise<boolean[]> =>
    inParallel(
      paths,
      IN_FLIGHT,
      async (path) => (await job.withRetry(() => context.tree.stat(path))) !== 'NONODE',
    );
  const [areThere, areTaken] = [await exist(selected), await exist(selected.map(placeOf))];
  const free: string[] = [];
  for (const [index, path] of selected.entries()) {
    if (isWithin(path, systemPathOf(context.ensembleHandles.current)))
      draft.leaveOut('failed', path, 'PROTECTED');
    else if (!areThere[index]) draft.leaveOut('failed', path, 'NONODE');
    else if (areTaken[index]) draft.leaveOut('failed', placeOf(path), 'NODEEXISTS');
    else free.push(path);
  }
  const parents = new Set<string>();
  for (const path of free)
    for (let at = placeOf(path); at !== '/'; at = parentOf(at)) parents.add(parentOf(at));
  await planner.add([...parents].sort().map(missingParent));
  return free;
}
