import type { ZooKeeper } from '@vivarium/client';
import { type Ask, EnsembleObserver, type LinkedMember, type PolledMember } from '@vivarium/observe';
import type { EarlierRecords } from '@vivarium/timeline';
import type { EnsembleClients } from '../../connection/ensemble-clients.ts';
import type { WatchedEnsemble } from '../settings/watched-ensemble.ts';

/** Timeout of the session held at each member. It is longer than an election, so that the session survives one. */
const LINK_SESSION_MS = 30_000;
/** `mntr` supplies only session counts, uptime and metrics, so it is sent less often than `srvr`. */
const MNTR_INTERVAL_MS = 2_000;

/**
 * Creates the `EnsembleObserver` that polls the members. If `busyPollMs` is set, the observer also keeps a session open
 * on each member.
 */
export function observeMembers(
  watched: WatchedEnsemble,
  members: readonly PolledMember[],
  clients: EnsembleClients,
  ask: Ask,
  earlier: EarlierRecords,
): EnsembleObserver {
  const { pollIntervalMs, busyPollMs, ensemble } = watched;
  return new EnsembleObserver({
    members,
    pollIntervalMs,
    mntrIntervalMs: MNTR_INTERVAL_MS,
    ask,
    earlier,
    ownConnections: () => clients.own.connections.all,
    // The dashboard subscribes to the events, and never asks for earlier ones.
    historyCapacity: 1,
    tellsFaults: ensemble === undefined,
    // Events of embedded members arrive slightly late, so send the poll's events through the same stream. Otherwise a
    // failed poll could arrive before the kill event that explains it, and the failover would get the wrong cause.
    ...(ensemble === undefined ? {} : { onPolled: (event) => ensemble.publish(event) }),
    ...(busyPollMs === undefined
      ? {}
      : { busyIntervalMs: busyPollMs, openLink: linkOpener(clients), findsSharedAddresses: true }),
  });
}

function linkOpener(clients: EnsembleClients): (member: LinkedMember) => ZooKeeper {
  const options = { sessionTimeoutMs: LINK_SESSION_MS, acceptReadOnly: true };
  return (member) => clients.openLink(member, options);
}
