import { hex64, type SessionId, type Zxid } from '@vivarium/jute';
import type { EventBody, Mode, Reason } from '@vivarium/timeline';
import { PendingChanges } from '../pipeline/pending-changes.ts';
import { Pipeline } from '../pipeline/pipeline.ts';
import type { PipelineOwner } from '../pipeline/pipeline-owner.ts';
import type { ServerState } from '../pipeline/server-state.ts';
import { type MemberConfig, SESSIONLESS_TIMEOUT_MS } from '../ports/config.ts';
import type { ClientOrigin, ConnectionId, Instant, MemberInput } from '../ports/input.ts';
import type { Outbox } from '../ports/outbox.ts';
import type { RecoveredState } from '../ports/recovered-state.ts';
import { Statistics } from '../ports/statistics.ts';
import { Connection } from '../session/connection.ts';
import type { Session } from '../session/session.ts';
import { SessionTable } from '../session/session-table.ts';
import type { DataTree } from '../tree/data-tree.ts';
import { WatchTable } from '../watch/watch-table.ts';
import { ContainerSweep } from './container-sweep.ts';
import { writeAccepted } from './handshake.ts';
import { Intake, type IntakeOwner } from './intake.ts';
import { ServiceViews } from './service-views.ts';
import { SnapshotScheduler } from './snapshot-scheduler.ts';

/** Inputs that are handled even after the disk failed. */
const ABOUT_CLIENTS: ReadonlySet<MemberInput['type']> = new Set([
  'clientConnected',
  'clientBytes',
  'clientGone',
  'clientDrained',
  'tick',
] as const);

/**
 * Serves clients: holds the tree, sessions, watches, request pipeline and connections. The owning member calls `commit`
 * once a transaction is on disk (standalone) or the ensemble has committed it.
 */
export class Service implements PipelineOwner, IntakeOwner {
  readonly tree: DataTree;
  readonly sessions: SessionTable;
  readonly pipeline: Pipeline;
  readonly snapshotting: SnapshotScheduler;
  readonly views: ServiceViews;
  /** Callback that asks the leader whether a session is still alive; set by `EnsembleMember`. */
  askLeader: ((id: SessionId, timeoutMs: number) => void) | null = null;
  private readonly config: MemberConfig;
  private readonly watches = new WatchTable<Connection>();
  private readonly statistics: Statistics;
  private readonly intake: Intake;
  private readonly sweep: ContainerSweep;
  private readonly connections = new Map<ConnectionId, Connection>();
  /** Connections that have not sent a ConnectRequest yet, oldest first. */
  private readonly sessionless = new Set<Connection>();
  private readonly paused = new Set<Connection>();
  private outbox: Outbox | null = null;
  private started = false;
  private failed = false;
  private mode: Mode;
  /** Reconnecting clients that wait for the leader to confirm their session. Used only on learners. */
  private readonly revalidating = new Map<SessionId, Connection>();

  /** `seed` and the configuration determine after how many transactions a snapshot is taken. */
  constructor(
    config: MemberConfig,
    recovered: RecoveredState,
    seed: number,
    mode: Mode = 'standalone',
    statistics = new Statistics(config.hasHistograms),
  ) {
    const { tree, lastZxid } = recovered;
    this.config = config;
    this.tree = tree;
    this.sessions = new SessionTable(config.sid, config.tickTimeMs, recovered.sessions);
    this.mode = mode;
    this.statistics = statistics;
    const { sessions, watches } = this;
    const pending = new PendingChanges(tree);
    const notify: ServerState['notify'] = (notice) => this.outbox?.notices.push(notice);
    const state: ServerState = { config, tree, sessions, pending, watches, statistics, notify };
    this.pipeline = new Pipeline(state, this, lastZxid);
    this.intake = new Intake(state, this.pipeline, this);
    this.sweep = new ContainerSweep(config, tree);
    this.snapshotting = new SnapshotScheduler(config, recovered, sessions, seed);
    this.views = new ServiceViews(state, this.pipeline, this.connections);
  }

  get isServing(): boolean {
    return !this.failed && this.mode !== 'looking';
  }

  get revalidates(): boolean {
    return this.mode === 'follower' || this.mode === 'observer' || this.pipeline.toLeader.isHolding;
  }

  get isReadOnly(): boolean {
    return this.mode === 'read-only';
  }

  get shownMode(): Mode {
    return this.mode;
  }

  /** Handles every input except those that commit transactions. */
  step(input: MemberInput, outbox: Outbox): void {
    this.begin(input.at, outbox);
    // After a disk failure, keep handling client input, so that four-letter commands can show what is wrong.
    if (this.failed && !ABOUT_CLIENTS.has(input.type)) return;
    switch (input.type) {
      case 'clientBytes':
        this.clientBytes(input.connection, input.bytes, input.at, outbox);
        break;
      case 'tick':
        this.tick(input.at, outbox);
        break;
      case 'clientConnected':
        this.clientConnected(input.connection, input.origin, input.at, outbox);
        break;
      case 'clientGone':
        this.clientGone(input.connection, input.reason);
        break;
      case 'clientDrained':
        this.clientDrained(input.connection, input.at, outbox);
        break;
      case 'diskFailed':
        this.diskFailed(input.reason);
        break;
      case 'snapshotDrained':
      case 'snapshotStored':
      case 'snapshotFailed':
      case 'snapshotWanted':
        this.snapshotting.step(input, outbox);
        break;
    }
    this.noteLogged(outbox);
  }

  /** Applies all transactions up to this zxid and sends their replies. */
  commit(upTo: Zxid, at: Instant, outbox: Outbox): void {
    this.begin(at, outbox);
    if (this.failed) return;
    this.pipeline.commit(upTo, at, outbox);
    this.resumeReading(outbox);
    this.noteLogged(outbox);
  }

  /** Changes this member's mode. Disconnects all clients if an election starts or read-only mode ends. */
  become(mode: Mode, reason: Reason, at: Instant, outbox: Outbox): void {
    this.begin(at, outbox);
    if (mode === 'looking' || this.isReadOnly) this.dismissClients(reason);
    this.mode = mode;
    this.emitEvent({ type: 'modeChanged', mode, reason });
    if (mode === 'looking') return;
    this.sessions.setExpiring(mode === 'leader' || mode === 'read-only', at.monotonicMs);
    this.sweep.start(at.monotonicMs);
    if (this.pipeline.toLeader.isHolding) this.holdWrites(false, at, outbox);
  }

  /**
   * With `isHeld` true, starts queuing writes, syncs and session revalidations instead of sending them to the leader.
   * With `isHeld` false, sends the queued ones.
   */
  holdWrites(isHeld: boolean, at: Instant, outbox: Outbox): void {
    this.begin(at, outbox);
    this.pipeline.toLeader.isHolding = isHeld;
    if (isHeld) return;
    this.sessions.forgetAbandoned(this.pipeline.sessionsInProposal());
    for (const [id, { timeoutMs }] of [...this.revalidating]) this.askLeader?.(id, timeoutMs);
    const { ensemble, toLeader } = this.pipeline;
    if (ensemble !== null) toLeader.release(ensemble, [...this.connections.values()], at, outbox);
    this.noteLogged(outbox);
  }

  /** Keeps the clients connected while an orderly hand-over replaces the leader. */
  awaitLeader(reason: Reason, at: Instant, outbox: Outbox): void {
    this.holdWrites(true, at, outbox);
    this.pipeline.disband();
    this.pipeline.toLeader.recall(this.connections.values());
    this.emitEvent({ type: 'modeChanged', mode: 'looking', reason });
  }

  /** Shuts this service down before a new `Service` replaces it: disconnects all clients and stops writing. */
  dismiss(reason: Reason, at: Instant, outbox: Outbox): void {
    this.begin(at, outbox);
    this.snapshotting.stop();
    for (const connection of [...this.connections.values()]) this.close(connection, reason);
    this.failed = true;
  }

  /** Handles the leader's answer to `revalidate`: may this client keep its session? */
  revalidated(id: SessionId, valid: boolean, at: Instant, outbox: Outbox): void {
    const connection = this.revalidating.get(id);
    this.revalidating.delete(id);
    if (connection === undefined || connection.state === 'closed') return;
    const session = valid ? this.sessions.adopt(id, connection.timeoutMs, at.monotonicMs) : undefined;
    if (session !== undefined) session.committed = true;
    this.intake.reattached(connection, id, session, at, outbox);
  }

  // Implementation of PipelineOwner and IntakeOwner.

  close(connection: Connection, reason: Reason): void {
    if (connection.state === 'closed') return;
    this.forget(connection, reason);
    const { id, session } = connection;
    const expired = reason.code === 'sessionExpired' && session !== null ? { expired: session.id } : {};
    this.running().clientOrders.push({ type: 'close', connection: id, ...expired, reason });
  }

  pause(connection: Connection): void {
    if (this.paused.has(connection)) return;
    this.paused.add(connection);
    this.running().clientOrders.push({ type: 'pause', connection: connection.id });
  }

  fourLetterWord(connection: Connection, word: string): void {
    this.sessionless.delete(connection);
    this.running().clientOrders.push({ type: 'fourLetterWord', connection: connection.id, word });
  }

  sessionOpened(connection: Connection, session: Session, at: Instant): void {
    const outbox = this.running();
    connection.state = 'established';
    this.statistics.sent++;
    connection.sent++;
    writeAccepted(outbox.replyTo(connection.id), connection, session.id);
    this.emitSessionOpened(connection, session, 'created');
    this.intake.takeHeld(connection, at, outbox);
  }

  revalidate(connection: Connection, id: SessionId): void {
    const other = this.revalidating.get(id);
    if (other !== undefined) this.close(other, { code: 'sessionMoved' });
    this.revalidating.set(id, connection);
    if (!this.pipeline.toLeader.isHolding) this.askLeader?.(id, connection.timeoutMs);
  }

  sessionReattached(connection: Connection, session: Session): void {
    this.emitSessionOpened(connection, session, 'reattached');
  }

  sessionClosed(session: Session, asked: boolean): void {
    const { connection } = session;
    session.connection = null;
    const cause = asked ? 'closed' : 'expired';
    if (connection !== null) this.close(connection, { code: asked ? 'sessionClosed' : 'sessionExpired' });
    this.emitEvent({ type: 'sessionClosed', session: hex64(session.id), cause });
  }

  openLocalSession(connection: Connection, session: Session, at: Instant): void {
    this.sessionOpened(connection, session, at);
  }

  // Input handlers.

  private begin(at: Instant, outbox: Outbox): void {
    this.outbox = outbox;
    if (this.started) return;
    this.started = true;
    this.sessions.start(at.monotonicMs, at.wallMs, this.tree.lastProcessedZxid);
    this.sweep.start(at.monotonicMs);
    this.emitEvent({ type: 'modeChanged', mode: this.mode, reason: { code: 'started' } });
  }

  private clientConnected(id: ConnectionId, origin: ClientOrigin, at: Instant, outbox: Outbox): void {
    if (this.connections.has(id)) throw new Error(`connection ${id} is connected twice`);
    const connection = new Connection(id, origin, at);
    const { certificateSubject } = origin;
    if (certificateSubject !== undefined && certificateSubject === this.config.superCertificate)
      connection.ids = [...connection.ids, { scheme: 'super', id: certificateSubject }];
    this.connections.set(id, connection);
    this.sessionless.add(connection);
    if (outbox.eventsWanted) outbox.events.push({ type: 'connectionOpened', address: addressOf(connection) });
  }

  private clientGone(id: ConnectionId, reason: Reason): void {
    const connection = this.connections.get(id);
    // `connection` is undefined if this member had already closed it when the disconnect was reported.
    if (connection !== undefined) this.forget(connection, reason);
  }

  private clientBytes(id: ConnectionId, bytes: Uint8Array, at: Instant, outbox: Outbox): void {
    const connection = this.connections.get(id);
    if (connection === undefined) return;
    this.intake.take(connection, bytes, at, outbox);
    if (connection.session !== null) this.sessionless.delete(connection);
    if (
      this.pipeline.outstanding > this.config.globalOutstandingLimit &&
      connection.waiting.length > 0 &&
      connection.state === 'established'
    ) {
      this.pause(connection);
    }
  }

  private clientDrained(id: ConnectionId, at: Instant, outbox: Outbox): void {
    const connection = this.connections.get(id);
    if (connection === undefined || !connection.congested) return;
    connection.congested = false;
    this.intake.takeHeld(connection, at, outbox);
  }

  private tick(at: Instant, outbox: Outbox): void {
    const nowMs = at.monotonicMs;
    const { sessionlessTimeoutMs = SESSIONLESS_TIMEOUT_MS } = this.config;
    for (const connection of this.sessionless) {
      if (nowMs - connection.establishedMs < sessionlessTimeoutMs) break;
      this.close(connection, { code: 'noSessionInTime' });
    }
    if (this.failed) return;
    if (this.isReadOnly) this.endLocalSessions(nowMs);
    // Only a leader or standalone server expires sessions, and not during a leader hand-over.
    if ((this.mode !== 'standalone' && this.mode !== 'leader') || this.pipeline.toLeader.isHolding) return;
    for (const session of this.sessions.takeExpired(nowMs)) {
      if (session.closing) continue;
      this.statistics.staleSessionsExpired++;
      outbox.notices.push({ type: 'sessionExpiring', session: session.id, timeoutMs: session.timeoutMs });
      this.pipeline.expireSession(session, at, outbox);
    }
    for (const path of this.sweep.due(at)) this.pipeline.deleteContainer(path, at, outbox);
  }

  /**
   * Disconnects all clients. Drops pending syncs, session revalidations, uncommitted changes and uncommitted sessions.
   */
  private dismissClients(reason: Reason): void {
    for (const connection of [...this.connections.values()]) {
      if (connection.state !== 'probed') this.close(connection, reason);
    }
    this.revalidating.clear();
    this.pipeline.toLeader.isHolding = false;
    this.pipeline.disband();
    this.sessions.forgetUncommitted();
  }

  /** Expires sessions that were opened in read-only mode. Committed sessions are left for a leader to expire. */
  private endLocalSessions(nowMs: number): void {
    for (const session of this.sessions.takeExpired(nowMs)) {
      if (session.committed) continue;
      this.running().notices.push({
        type: 'sessionExpiring',
        session: session.id,
        timeoutMs: session.timeoutMs,
      });
      this.sessions.remove(session.id);
      this.sessionClosed(session, false);
    }
  }

  /** Closes all connections. Nothing can become durable any more, so requests without a reply stay unanswered. */
  private diskFailed(reason: Reason): void {
    this.failed = true;
    this.pipeline.dropAll();
    this.snapshotting.stop();
    for (const connection of [...this.connections.values()]) this.close(connection, { code: 'diskFailed' });
    this.emitEvent({ type: 'diskFailed', reason });
  }

  private noteLogged(outbox: Outbox): void {
    const { loggedTxns, loggedBytes } = this.pipeline;
    if (loggedTxns === 0) return;
    this.pipeline.loggedTxns = 0;
    this.pipeline.loggedBytes = 0;
    this.snapshotting.logged(loggedTxns, loggedBytes, outbox);
  }

  private forget(connection: Connection, reason: Reason): void {
    connection.state = 'closed';
    this.pipeline.abandon(connection);
    this.watches.drop(connection);
    connection.frames.clear();
    this.connections.delete(connection.id);
    this.sessionless.delete(connection);
    this.paused.delete(connection);
    if (connection.session?.connection === connection) connection.session.connection = null;
    this.emitEvent({ type: 'connectionClosed', address: addressOf(connection), reason });
  }

  /**
   * Resumes reading from paused connections. While more than globalOutstandingLimit requests are outstanding, it
   * resumes only the connections that have no pending request.
   */
  private resumeReading(outbox: Outbox): void {
    if (this.paused.size === 0) return;
    const room = this.pipeline.outstanding <= this.config.globalOutstandingLimit;
    for (const connection of this.paused) {
      if (connection.state === 'opening' || !(room || connection.waiting.length === 0)) continue;
      this.paused.delete(connection);
      outbox.clientOrders.push({ type: 'resume', connection: connection.id });
    }
  }

  private running(): Outbox {
    if (this.outbox === null) throw new Error('orders outside a step');
    return this.outbox;
  }

  private emitEvent(event: EventBody): void {
    if (this.outbox?.eventsWanted) this.outbox.events.push(event);
  }

  private emitSessionOpened(connection: Connection, session: Session, cause: 'created' | 'reattached'): void {
    this.emitEvent({
      type: 'sessionOpened',
      session: hex64(session.id),
      timeoutMs: connection.timeoutMs,
      address: addressOf(connection),
      cause,
    });
  }
}

function addressOf({ origin }: Connection): string {
  return origin.address.includes(':')
    ? `[${origin.address}]:${origin.port}`
    : `${origin.address}:${origin.port}`;
}
