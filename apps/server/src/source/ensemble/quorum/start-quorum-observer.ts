import type { ZooKeeper } from '@vivarium/client';
import type { EmbeddedEnsemble } from '@vivarium/host';
import type { EnsembleObserver, PolledMember } from '@vivarium/observe';
import type { EventBody } from '@vivarium/timeline';
import type { EnsembleClients } from '../../connection/ensemble-clients.ts';
import type { MembershipTracker } from '../members/membership.ts';
import { membershipOf } from './embedded-server-lines.ts';
import { discoverMembers } from './find-quorum-ports.ts';
import type { QuorumObserver, QuorumObserverOptions } from './quorum-observer.ts';

interface Parts {
  readonly quorumObserver: QuorumObserver;
  readonly client: () => ZooKeeper;
  readonly clients: EnsembleClients;
  readonly observer: EnsembleObserver;
  readonly members: readonly PolledMember[];
  readonly membership: MembershipTracker;
  readonly report: (body: EventBody) => void;
}

/**
 * Starts two data sources: the election probe, which asks the members for their votes, and the observer tap, which
 * streams the leader's transactions. The election and quorum ports of embedded members are known; those of external
 * members must be discovered first.
 */
export function startQuorumObserver(
  watched: {
    readonly ensemble?: EmbeddedEnsemble;
    readonly quorumObserver?: QuorumObserverOptions | undefined;
  },
  { quorumObserver, client, clients, observer, members, membership, report }: Parts,
): () => void {
  const { ensemble, quorumObserver: wanted } = watched;
  if (wanted === undefined || (!wanted.probe && !wanted.tap)) return () => {};
  if (ensemble !== undefined) {
    void quorumObserver.start({ members: membershipOf(ensemble) }, true);
    return () => {};
  }
  return discoverMembers({
    members,
    quorumObserver,
    client,
    wanted,
    states: () => observer.view.members,
    clients,
    membership,
    report,
  });
}
