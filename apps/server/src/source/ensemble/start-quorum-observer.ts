import type { ZooKeeper } from '@vivarium/client';
import type { EnsembleObserver, PolledMember } from '@vivarium/observe';
import type { Hub } from '../../stream/hub.ts';
import { discoverMembers } from './discover-members.ts';
import { followMembers } from './follow-members.ts';
import { membershipOf } from './membership-of.ts';
import type { QuorumObserver } from './quorum-observer.ts';
import type { ServerIds } from './server-ids.ts';
import type { WatchedEnsemble } from './watch-ensemble.ts';

interface Parts {
  readonly quorumObserver: QuorumObserver;
  readonly client: () => ZooKeeper;
  readonly serverIds: ServerIds;
  readonly observer: EnsembleObserver;
  readonly members: PolledMember[];
  readonly hub: Hub;
}

/**
 * Starts two data sources: the election probe, which asks the members for their votes, and the observer tap, which
 * streams the leader's transactions. Also follows membership changes. The election and quorum ports of embedded members
 * are known; those of external members must be discovered first.
 */
export function startQuorumObserver(
  watched: WatchedEnsemble,
  { quorumObserver, client, serverIds, observer, members, hub }: Parts,
): () => void {
  const { ensemble, quorumObserver: wanted, follows = false } = watched;
  const relist = (found: readonly PolledMember[]): void => {
    members.splice(0, members.length, ...found);
    observer.relist(found);
    hub.renew();
  };
  const endFollowing = follows ? followMembers({ members, relist, client, serverIds }) : () => {};
  if (wanted === undefined || (!wanted.probe && !wanted.tap)) return endFollowing;
  if (ensemble !== undefined) {
    void quorumObserver.start({ members: membershipOf(ensemble) }, true);
    return () => {};
  }
  let seq = 0;
  const endSearch = discoverMembers({
    members: watched.members,
    quorumObserver,
    client,
    wanted,
    versions: () => observer.view.members.map(({ version }) => version),
    isTls: watched.clients?.login.tls !== undefined,
    relist,
    report(body) {
      seq += 1;
      observer.accept({ seq, atMs: performance.now(), wallMs: Date.now(), member: 0, ...body });
    },
  });
  return () => {
    endFollowing();
    endSearch();
  };
}
