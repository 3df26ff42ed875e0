import type { Replica } from '../../ports/replica.ts';
import type { Turn } from '../../ports/turn.ts';
import type { CommittedLog } from './committed-log.ts';

/**
 * Commits all logged transactions. A leader calls this once a quorum follows it, a learner once the leader has accepted
 * its log. The transactions are also added to `history`, which must have no gap when it is used to synchronize learners
 * later.
 */
export function commitAll(replica: Replica, history: CommittedLog, turn: Turn): void {
  for (const { zxid, entry } of replica.uncommitted()) history.add(zxid, entry);
  replica.commit(replica.lastLogged, turn);
}
