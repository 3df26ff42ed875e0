import type { JobView } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import type { ChangeFacts } from '../guard/confirmations.ts';
import { countOf } from '../jobs/job-counts.ts';

/**
 * Returns the facts of a move's plan. Refuses one that cannot copy every znode, and so would only leave a partial copy.
 * @throws MOVE_INCOMPLETE
 */
export function wholeMove(path: string, { counts }: Pick<JobView, 'counts'>): ChangeFacts {
  if (countOf({ counts }, 'failed') > 0) throw apiError('MOVE_INCOMPLETE');
  return { plan: { kind: 'move', path, counts } };
}
