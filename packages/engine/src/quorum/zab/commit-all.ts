import type { ZabReplica } from '../../ports/replica.ts';
import type { StepContext } from '../../ports/step-context.ts';
import type { CommittedLog } from './committed-log.ts';

/**
 * Commits all logged transactions. A leader calls this once a quorum follows it. A learner calls this once the leader
 * has accepted its log.
 *
 * Also adds the transactions to `history`, which is used later to synchronize learners and so must have no gap.
 */
export function commitAll(replica: ZabReplica, history: CommittedLog, step: StepContext): void {
  for (const { zxid, entry } of replica.uncommitted()) history.add(zxid, entry);
  replica.commit(replica.lastLogged, step);
}
