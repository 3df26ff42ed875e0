import { formatEndpoint } from '@vivarium/client';
import type { EmbeddedEnsemble } from '@vivarium/host';
import type { ConnectedEnsemble } from '../../connection/connected-ensemble.ts';
import type { WatchedEnsemble } from './watched-ensemble.ts';

/**
 * Poll intervals for embedded members, ms. They can be short: an embedded member logs each poll, but nobody reads its
 * log.
 */
const SINGLE_POLL_MS = 250;
const EMBEDDED_POLL_MS = 500;
/** HTTP admin ports: Apache ZooKeeper's default, and the one in ClickHouse Keeper's docs (Keeper has no default). */
const ADMIN_PORTS = { zookeeper: 8080, keeper: 9182 };
/**
 * Poll interval for external members, ms. It is long because Apache ZooKeeper logs a line for each four-letter command.
 * The goal is at least 5 s between two commands; the extra second allows for a timer that fires late.
 */
const CONNECTED_POLL_MS = 6_000;
const CONNECTED_BUSY_POLL_MS = 50;
/** Interval between reads of each external member's newest zxid, ms. The reads use one open session per member. */
const CONNECTED_BUCKET_MS = 1_000;

/** Returns the settings for observing the embedded ensemble. `history` is the folder for the transaction history. */
export function embeddedWatch(ensemble: EmbeddedEnsemble, history: string): WatchedEnsemble {
  const members = ensemble.members.map(({ sid, role, clientPort }) => ({
    id: sid,
    name: `zk-${sid}`,
    host: '127.0.0.1',
    port: clientPort,
    role,
  }));
  const { maxBufferBytes } = ensemble;
  const isAlone = members.length === 1;
  const observers = members.filter(({ role }) => role === 'observer').length;
  const voters = members.length - observers;
  return {
    members,
    label: `local · ${observers === 0 ? voters : `${voters}+${observers}`} embedded`,
    embeddedSize: { voters, observers },
    pollIntervalMs: isAlone ? SINGLE_POLL_MS : EMBEDDED_POLL_MS,
    canary: !isAlone,
    embedded: true,
    ensemble,
    // The election probe connects to the election port, and the observer tap to the quorum port. A standalone server
    // has neither port.
    quorumObserver: isAlone ? undefined : { probe: true, tap: true, directory: history, maxBufferBytes },
  };
}

/**
 * Returns the settings for observing an external ensemble. The canary (a session that writes regularly to measure
 * outages) is off, so nothing is written unless a user asks.
 */
export function connectedWatch(
  { clients, label, watch }: ConnectedEnsemble,
  history: string,
): WatchedEnsemble {
  const { tls } = clients.login;
  const members = clients.servers.map((server, index) => ({
    id: index + 1,
    name: formatEndpoint(server),
    ...server,
    ...(tls === undefined ? {} : { tls }),
  }));
  const adminPorts = adminPortsOf(watch.adminPort);
  return {
    members,
    clients,
    label,
    pollIntervalMs: watch.pollMs ?? CONNECTED_POLL_MS,
    busyPollMs: CONNECTED_BUSY_POLL_MS,
    txnBucketMs: CONNECTED_BUCKET_MS,
    canary: false,
    auditLogs: watch.zookeeperAudit ?? [],
    serverLogs: watch.serverLog ?? [],
    readsInBackground: watch.backgroundReads ?? true,
    embedded: false,
    // The observer tap receives every transaction from the leader, including those outside a chroot. So turn the tap
    // off if the connection has a chroot.
    quorumObserver: {
      probe: watch.probe === true,
      tap: watch.tap === true && clients.chroot === '',
      directory: history,
    },
    follows: true,
    adminPorts: adminPorts ?? undefined,
  };
}

/** Returns the HTTP ports to ask for the setting `adminPort`; null if it turns them off. */
export function adminPortsOf(adminPort: number | undefined): typeof ADMIN_PORTS | null {
  if (adminPort === undefined) return ADMIN_PORTS;
  return adminPort === 0 ? null : { zookeeper: adminPort, keeper: adminPort };
}
