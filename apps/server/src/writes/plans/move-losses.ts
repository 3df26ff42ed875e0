import type { JobView, WriteGuard } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import { countOf } from '../jobs/job-counts.ts';

/**
 * Refuses a move that cannot copy every znode, because it would only leave a partial copy. Also refuses one whose plan
 * loses a sequence counter or a quota, unless one of its requests accepts that.
 *
 * @throws MOVE_INCOMPLETE, MOVE_LOSES
 */
export function permitMove(plan: Pick<JobView, 'counts'>, ...guards: (WriteGuard | undefined)[]): void {
  if (countOf(plan, 'failed') > 0) throw apiError('MOVE_INCOMPLETE');
  if (guards.some((guard) => guard?.acceptLoss === true)) return;
  if (countOf(plan, 'countersLost') + countOf(plan, 'quotasLeft') > 0) throw apiError('MOVE_LOSES');
}
