import { NO_SESSION, Perms, type SessionId } from '@vivarium/jute';
import type { Mode } from '@vivarium/timeline';
import type { Pipeline } from '../pipeline/pipeline.ts';
import { mayOn, type ServerState } from '../pipeline/server-state.ts';
import type { ConnectionId } from '../ports/input.ts';
import type { ConnectionView, MemberView, SessionView, WatchView } from '../ports/view.ts';
import type { Connection } from '../session/connection.ts';
import { authenticate } from '../tree/acl.ts';
import { meetsEnforcedAuth } from './requests.ts';

export type LoginResult = 'invalid' | 'denied' | 'permitted';

/** Reads the state of a member for four-letter commands, metrics and the dashboard. */
export class ServiceViews {
  private readonly state: ServerState;
  private readonly pipeline: Pipeline;
  private readonly connections: ReadonlyMap<ConnectionId, Connection>;

  constructor(state: ServerState, pipeline: Pipeline, connections: ReadonlyMap<ConnectionId, Connection>) {
    this.state = state;
    this.pipeline = pipeline;
    this.connections = connections;
  }

  view(mode: Mode, serving: boolean): MemberView {
    const { config, tree, sessions, statistics, watches } = this.state;
    let secureConnections = 0;
    for (const connection of this.connections.values()) if (connection.origin.secure) secureConnections++;
    return {
      sid: config.sid,
      mode,
      serving,
      zxid: tree.lastProcessedZxid,
      nodeCount: tree.nodeCount,
      dataSizeBytes: tree.approximateDataSize,
      ephemeralsCount: tree.ephemeralsCount,
      latencyMs: statistics.latency(),
      readLatency: statistics.reads.summary(),
      updateLatency: statistics.updates.summary(),
      opCounts: statistics.ops.view(),
      ttlCounts: { ...tree.ttlCounts },
      received: statistics.received,
      sent: statistics.sent,
      connections: this.connections.size,
      secureConnections,
      outstanding: this.pipeline.outstanding,
      globalSessions: sessions.size,
      authFailedCount: statistics.authFailed,
      staleSessionsExpired: statistics.staleSessionsExpired,
      connectionRequestCount: statistics.connectionRequests,
      resumeRequestCount: statistics.resumeRequests,
      ensembleLogins: { ...statistics.ensembleLogins },
      responseBytes: {
        last: statistics.lastResponseBytes,
        min: statistics.minResponseBytes,
        max: statistics.maxResponseBytes,
      },
      watchesByData: watches.summary,
      watchCount: watches.count,
      namespaces: statistics.namespaces.view(),
    };
  }

  /**
   * Checks that credentials satisfy `enforce.auth`, as a client's must, and grant every permission on the root. The
   * root's ACL is matched against `address` only for the scheme `ip`.
   */
  checkAdministrator(scheme: string, data: Uint8Array | null, address: string): LoginResult {
    const { config, tree } = this.state;
    const known = authenticate(scheme, data, config);
    if (known === null) return 'invalid';
    if (!meetsEnforcedAuth(config, [...known, { scheme: 'ip', id: address }])) return 'invalid';
    const ids = scheme === 'ip' ? [{ scheme, id: address }] : known;
    const root = tree.find('/');
    const wanted = [Perms.read, Perms.write, Perms.create, Perms.delete, Perms.admin];
    return wanted.every((perm) => mayOn(this.state, root, perm, ids)) ? 'permitted' : 'denied';
  }

  connectionViews(): ConnectionView[] {
    return [...this.connections.values()].map((connection) => connection.view());
  }

  sessionViews(): SessionView[] {
    return [...this.state.sessions.all()].map(({ id, timeoutMs, expiresMs }) => ({
      id,
      timeoutMs,
      expiresMs,
      ephemerals: this.state.tree.ephemeralsOf(id),
    }));
  }

  /** Returns the sessions that watch each path (data watches only, as in `wchp`). */
  watchesByPath(): Map<string, SessionId[]> {
    const byPath = new Map<string, SessionId[]>();
    for (const [path, watchers] of this.state.watches.watchersByPath())
      byPath.set(path, watchers.map(sessionOf));
    return byPath;
  }

  /** Returns the paths that each session watches (data watches only, as in `wchc`). */
  watchesBySession(): Map<SessionId, string[]> {
    const bySession = new Map<SessionId, string[]>();
    for (const [watcher, paths] of this.state.watches.pathsByWatcher())
      bySession.set(sessionOf(watcher), paths);
    return bySession;
  }

  /** Returns each session's watches of every kind, unlike `wchc` and `wchp`, which list only data watches. */
  watchViews(): WatchView[] {
    return [...this.state.watches.holdings()].map(([watcher, watches]) => ({
      session: sessionOf(watcher),
      watches,
    }));
  }

  /** Returns the ephemerals of each session that has any. */
  ephemerals(): Map<SessionId, string[]> {
    const bySession = new Map<SessionId, string[]>();
    for (const owner of this.state.tree.owners())
      bySession.set(owner as SessionId, this.state.tree.ephemeralsOf(owner));
    return bySession;
  }

  /** Resets the server statistics (four-letter command `srst`). */
  resetStatistics(): void {
    this.state.statistics.reset();
  }

  /** Resets the statistics of all connections (four-letter command `crst`). */
  resetConnectionStatistics(): void {
    for (const connection of this.connections.values()) connection.resetStatistics();
  }
}

function sessionOf(connection: Connection): SessionId {
  return connection.session?.id ?? NO_SESSION;
}
