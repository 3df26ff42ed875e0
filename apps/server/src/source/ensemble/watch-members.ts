import type { ZooKeeper } from '@vivarium/client';
import type { EnsembleObserver, PolledMember } from '@vivarium/observe';
import type { StreamHub } from '../../stream/hub.ts';
import type { EnsembleClients } from '../connection/ensemble-clients.ts';
import { MembersFile } from '../connection/members-file.ts';
import { ProvenMembers } from '../connection/proven-members.ts';
import { reporterTo } from './event-reporter.ts';
import { watchSetUp } from './members/config-check.ts';
import { memberRoster, OWN_SERVER_ONLY } from './members/member-roster.ts';
import { MembershipTracker } from './members/membership.ts';
import { ServerIds } from './members/server-ids.ts';
import type { QuorumObserver } from './quorum/quorum-observer.ts';
import { startQuorumObserver } from './quorum/start-quorum-observer.ts';
import type { WatchedEnsemble } from './settings/watched-ensemble.ts';
import type { EnsembleViewModel } from './views/view-model.ts';

interface Parts {
  readonly members: PolledMember[];
  readonly clients: EnsembleClients;
  readonly client: () => ZooKeeper;
  readonly proven: ProvenMembers;
  readonly observer: EnsembleObserver;
  readonly quorumObserver: QuorumObserver;
  readonly viewModel: EnsembleViewModel;
  readonly hub: StreamHub;
}

export interface MembersWatch {
  readonly membership: MembershipTracker;
  readonly serverIds: ServerIds;
  stop(): void;
}

/** Loads the saved members of an ensemble whose members are searched for, and lets its sessions use them. */
export async function openProvenMembers(
  { follows, check, quorumObserver }: WatchedEnsemble,
  clients: EnsembleClients,
): Promise<ProvenMembers> {
  const proven = new ProvenMembers(clients, check);
  if (follows !== true) return proven;
  if (quorumObserver?.directory) await proven.load(new MembersFile(quorumObserver.directory));
  clients.found = proven;
  return proven;
}

/** Starts all that observes the members: status poll, reading of the configuration, election probe and observer tap. */
export function watchMembers(watched: WatchedEnsemble, parts: Parts): MembersWatch {
  const { members, clients, client, proven, observer, quorumObserver, viewModel, hub } = parts;
  const serverIds = new ServerIds(clients);
  const report = reporterTo(observer);
  const membership = new MembershipTracker({
    members,
    follows: watched.follows ?? false,
    clients,
    client,
    serverIds,
    proven,
    observer,
    report,
    onListed: () => hub.renew(),
    onAdvice: (advice) => viewModel.advise(advice),
  });
  // The configuration of this process's members is known, and they report its problems themselves.
  const isExternal = watched.ensemble === undefined;
  let searched: Promise<void> | undefined;
  clients.roster = async (config) => {
    if (!isExternal) return OWN_SERVER_ONLY;
    // A command writes as soon as it has a session, before the other members have been discovered.
    searched ??= membership.refresh();
    await searched;
    return memberRoster(clients, members, observer.view.members, config);
  };
  const endSetUp = isExternal
    ? watchSetUp({
        members,
        ask: clients.ask,
        observer,
        client,
        onReasons: (reasons) => viewModel.derive(reasons),
        onConf: (text) => membership.offer(text),
      })
    : null;
  observer.start();
  if (isExternal) membership.start();
  const endSearch = startQuorumObserver(watched, {
    quorumObserver,
    client,
    clients,
    observer,
    members,
    membership,
    report,
  });
  return {
    membership,
    serverIds,
    stop() {
      membership.stop();
      endSearch();
      endSetUp?.();
    },
  };
}
