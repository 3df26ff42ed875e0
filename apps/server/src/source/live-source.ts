import type { EarlierRecords } from '@vivarium/timeline';
import type { StreamHub } from '../stream/hub.ts';
import type { MaskPredicate } from '../tree/masked-tree.ts';
import { EnsembleClients } from './connection/ensemble-clients.ts';
import type { WatchedEnsemble } from './ensemble/settings/watched-ensemble.ts';
import { watchKeepers } from './ensemble/status/keeper-watch.ts';
import { watchEnsemble } from './ensemble/watch-ensemble.ts';
import { askOrAdmin } from './four-letter/admin-ask.ts';
import { AdminServers } from './four-letter/admin-server.ts';
import { FourLetterClient } from './four-letter/ask-members.ts';
import { NamedHosts } from './four-letter/named-hosts.ts';
import { closeSession } from './sessions/close-session.ts';
import { SessionSources } from './sessions/session-sources.ts';
import type { LiveSource } from './source.ts';

export interface LiveSourceDeps {
  readonly hub: StreamHub;
  readonly wallMs: () => number;
  /** Port of the dashboard itself, which is never asked as an AdminServer. */
  readonly port: () => number;
  /** Applies to the changes that the source publishes. For its readers, see `maskedSource`. */
  readonly isMasked: MaskPredicate;
  /** What the event log has of earlier runs. */
  readonly logged?: EarlierRecords;
}

/** Starts observing a running ensemble. Being embedded or not becomes a set of capabilities here. */
export async function openLiveSource(
  watched: WatchedEnsemble,
  { hub, wallMs, port, isMasked, logged }: LiveSourceDeps,
): Promise<LiveSource & { close(): Promise<void> }> {
  const { adminPorts, members: named, ensemble, embedded } = watched;
  const clients = watched.clients ?? EnsembleClients.plain(named);
  const { route } = clients;
  let polled = named;
  const hosts = new NamedHosts({ named, polled: () => polled, route, ownPorts: () => [port()] });
  const admin = adminPorts === undefined ? null : new AdminServers(hosts, adminPorts.zookeeper);
  const ask = admin === null ? clients.ask : askOrAdmin(clients.ask, admin);
  const watch = await watchEnsemble(watched, hub, wallMs, ask, isMasked, logged);
  const { status, transactions, writer } = watch;
  polled = status.members;
  const memberOf = (id: number) => status.viewModel.current.members.find((each) => each.id === id);
  const versionOf = (id: number) => memberOf(id)?.version;
  const isKeeper = (id: number) => versionOf(id)?.startsWith('ClickHouse Keeper') === true;
  const endKeepers =
    adminPorts === undefined
      ? () => {}
      : watchKeepers({ members: named, isKeeper, hosts, port: adminPorts.keeper, status });
  const sessions = new SessionSources({
    fourLetter: new FourLetterClient({
      members: status.members,
      admin,
      isKeeper,
      versionOf,
      failureOf: (id) => memberOf(id)?.failure,
      route,
      inTurn: status.inTurn,
    }),
    chroot: writer.clients.chroot,
    own: ensemble === undefined ? null : (member) => ensemble.watchesAt(member),
    members: () => (ensemble === undefined ? status.viewModel.view().members : []),
    observing: status.ownSessions,
    // Take sessions from the leader's transactions only for external ensembles. Embedded members report all details.
    tapped: () =>
      ensemble === undefined && transactions.replica() !== null
        ? (transactions.reader?.sessions() ?? null)
        : null,
  });
  return {
    ...watch,
    sessions,
    serverLogs: watched.serverLogs ?? [],
    readsInBackground: watched.readsInBackground ?? true,
    ...(ensemble === undefined ? {} : { controls: ensemble }),
    ...(embedded ? { closeSession, sandbox: { connectString: writer.clients.connectString } } : {}),
    async close() {
      endKeepers();
      await watch.close();
    },
  };
}
