import { ByteReader, type ByteWriter, ErrorCode, hex64, JuteError, Xid, type Zxid } from '@vivarium/jute';
import type { ClientState } from '../client-state.ts';
import { formatEndpoint } from '../connect-string.ts';
import type { Confirmation } from './confirmation.ts';
import { Conversation, type DisconnectCause } from './conversation.ts';
import type { MachineInput, MachineOutbox } from './dialogue.ts';
import { FrameSplitter } from './frame-splitter.ts';
import { readGreetingReply, writeGreeting } from './frames.ts';
import type { Endpoint, HostList } from './host-list.ts';
import { isKeeperPassword } from './keeper-stats.ts';
import type { MachineLimits } from './limits.ts';
import { type Login, LoginRefused, type SaslExchange } from './login.ts';
import { ReadWriteSearch } from './read-write-search.ts';
import type { Request } from './request.ts';
import type { ServerAbilities } from './server-abilities.ts';
import { SessionTicket } from './session-ticket.ts';
import type { ClientWatchTable } from './watch-table.ts';

/**
 * If a connection lasted this long, reconnect at once when it ends. A shorter connection counts as a failed attempt.
 */
const STABLE_MS = 1_000;
/**
 * If two ticks are further apart than this, the process was paused. That time does not count towards the connect and
 * read timeouts.
 */
const STALL_MS = 1_000;
/** Limits a back-off to this fraction of the session timeout, so that waiting does not make the session expire. */
const BACK_OFF_SHARE = 1 / 6;
/**
 * Each connection attempt may take the session timeout divided by the number of hosts. If there are fewer hosts than
 * this, the timeout is divided by this number instead.
 */
const MIN_DIALS = 3;
/** Longest time between pings, even if the session timeout is long. Same value as Apache's client. */
const LONGEST_PING_INTERVAL_MS = 10_000;

/** Share of the session timeout after which `expireWhenUnreachable` applies. Source: Apache's ClientCnxn. */
const GIVE_UP_SHARE = 4 / 3;

type Phase = 'idle' | 'waiting' | 'dialling' | 'greeting' | 'login' | 'live' | 'closing' | 'over';
/** Phases in which the connect timeout applies. */
const CONNECTING: readonly Phase[] = ['dialling', 'greeting', 'login'];
/**
 * Phases in which received bytes are processed. Bytes that arrive in other phases come from an abandoned connection.
 */
const LISTENING: readonly Phase[] = ['greeting', 'login', 'live', 'closing'];
type FinalState = 'expired' | 'auth-failed' | 'closed';

const FINAL_ERROR: Record<FinalState, number> = {
  expired: ErrorCode.sessionExpired,
  'auth-failed': ErrorCode.authFailed,
  closed: ErrorCode.sessionExpired,
};

/**
 * State machine for the client's side of a session. It has no socket, clock or timer: the caller passes events to
 * `step`, performs the side effects listed in the outbox, and sends the bytes in `outgoing`. This class moves the
 * session from server to server; `Conversation` handles requests and replies on a live connection.
 */
export class ConnectionMachine<R extends Request> {
  /** Server that we are connecting or connected to. */
  server: Endpoint | null = null;
  private readonly hosts: HostList;
  private readonly limits: MachineLimits;
  private readonly login: Login;
  private readonly talk: Conversation<R>;
  private readonly splitter: FrameSplitter;
  private readonly reader = new ByteReader();
  readonly ticket = new SessionTicket();
  private readonly search = new ReadWriteSearch();
  private outbox: MachineOutbox<R> | null = null;

  private phase: Phase = 'idle';
  final: FinalState | null = null;
  private nowMs = 0;
  private retryAtMs = 0;
  private connectDeadlineMs = 0;
  private lastHeardMs = 0;
  /** When a server last sent something to this session. Unlike `lastHeardMs`, a pause or a new socket do not move it. */
  private lastContactMs = 0;
  private liveSinceMs = 0;
  private isReadOnly = false;
  /**
   * True once the caller has been notified of a successful connection. From then on, losing a connection is reported as
   * `disconnected` rather than `connecting`.
   */
  private isAnnounced = false;
  /** Whether the current connection resumes a session that this client was connected to before. */
  private isReattached = false;

  constructor(hosts: HostList, limits: MachineLimits, login: Login) {
    this.hosts = hosts;
    this.limits = limits;
    this.login = login;
    this.talk = new Conversation(limits);
    this.splitter = new FrameSplitter(limits.maxReplyBytes, () => this.talk.skipsReply());
  }

  get outgoing(): ByteWriter {
    return this.talk.outgoing;
  }

  get watches(): ClientWatchTable {
    return this.talk.watches;
  }

  get isKeeper(): boolean {
    return this.talk.isKeeper;
  }

  get lastZxidSeen(): Zxid {
    return this.talk.lastZxidSeen;
  }

  /** Number of requests without a reply. */
  get outstanding(): number {
    return this.talk.queues.outstanding;
  }

  /** When the ensemble last heard from the session; null without a connection to a member that has a leader. */
  get confirmation(): Confirmation | null {
    if ((this.phase !== 'live' && this.phase !== 'closing') || this.isReadOnly) return null;
    return this.talk.confirmation;
  }

  step(input: MachineInput<R>, outbox: MachineOutbox<R>): void {
    this.outbox = outbox;
    this.talk.outbox = outbox;
    switch (input.type) {
      case 'request':
        if (!this.isRefused(input)) this.talk.submit(input);
        break;
      case 'received':
        this.received(input.bytes);
        break;
      case 'tick':
        this.tick(input.nowMs);
        break;
      case 'start':
        this.start();
        break;
      case 'connectionUp':
        this.greet(input.abilities, input.sasl);
        break;
      case 'loginPreparing':
        this.connectDeadlineMs = Number.POSITIVE_INFINITY;
        break;
      case 'saslAnswer':
        if (this.phase !== 'login') break;
        this.login.send(this.outgoing, input.token);
        this.startConnectTimeout();
        break;
      case 'loginFailed':
        if (CONNECTING.includes(this.phase)) this.refused(input.error);
        break;
      case 'connectionDown':
        if (this.phase !== 'over') this.drop(input.cause, false);
        break;
      case 'addAuth':
        if (!this.isRefused(input.request)) this.talk.addAuth(input.request);
        break;
      case 'abandon':
        input.request.phase = 'settled';
        break;
      case 'readWriteFound':
        this.moveTo(input.server);
        break;
      case 'versionAsked':
        if (this.phase === 'live') this.talk.versionAsked();
        break;
      case 'forgetWatch':
        this.watches.remove(input.kind, input.path, input.watcher);
        break;
      case 'close':
        this.close(input.request);
        break;
    }
  }

  private start(): void {
    if (this.phase !== 'idle') return;
    this.publish({ name: 'connecting', cause: null });
    this.dial();
  }

  /** If the session has ended or is closing, fails the request and returns true. */
  private isRefused(request: R): boolean {
    if (this.final === null && this.phase !== 'closing') return false;
    this.talk.queues.settle(request, FINAL_ERROR[this.final ?? 'closed']);
    return true;
  }

  private close(request: R): void {
    if (this.phase === 'live') {
      this.talk.close(request);
      this.phase = 'closing';
      return;
    }
    if (this.phase !== 'over' && this.phase !== 'closing') this.finish('closed', 'closed by the caller');
    this.talk.queues.settle(request, ErrorCode.ok);
  }

  // Connecting and disconnecting

  private dial(): void {
    this.server = this.hosts.take();
    this.phase = 'dialling';
    this.startConnectTimeout();
    if (this.outbox !== null) this.outbox.dial = this.server;
  }

  private startConnectTimeout(): void {
    const share = this.limits.sessionTimeoutMs / Math.max(this.hosts.size, MIN_DIALS);
    this.connectDeadlineMs = this.nowMs + Math.max(share, STABLE_MS);
  }

  private greet(abilities: ServerAbilities, sasl: SaslExchange | null = null): void {
    if (this.phase !== 'dialling') return;
    this.login.prepared = sasl;
    if (sasl !== null) this.startConnectTimeout();
    this.phase = 'greeting';
    this.talk.gate.open(abilities);
    this.splitter.reset();
    writeGreeting(this.outgoing.reset(), this.ticket.greeting(this.talk.lastZxidSeen, this.limits));
    this.lastHeardMs = this.nowMs;
    this.talk.lastSentMs = this.nowMs;
  }

  /** Gives up the current connection and schedules an attempt on the next server. `hangUp` closes the socket too. */
  private drop(cause: string, hangUp: boolean, error?: LoginRefused): void {
    if (this.phase === 'idle' || this.phase === 'waiting') return;
    if (this.phase === 'closing') {
      this.finish('closed', cause);
      return;
    }
    const refusal = this.phase === 'login' && !hangUp ? this.login.closed() : null;
    if (refusal !== null) {
      this.refused(refusal);
      return;
    }
    const isStable = this.phase === 'live' && this.nowMs - this.liveSinceMs >= STABLE_MS;
    if (hangUp && this.outbox !== null) this.outbox.hangUp = cause;
    else this.talk.closedByServer();
    this.phase = 'waiting';
    this.splitter.reset();
    this.talk.leave();
    this.login.leave();
    this.publish({ name: this.isAnnounced ? 'disconnected' : 'connecting', cause, ...error?.details });
    this.talk.queues.lose();
    if (isStable) this.hosts.succeeded();
    const timeoutMs = this.ticket.timeoutMs || this.limits.sessionTimeoutMs;
    const waitMs = isStable ? 0 : this.hosts.failed(timeoutMs * BACK_OFF_SHARE);
    this.retryAtMs = this.nowMs + waitMs;
    if (waitMs === 0) this.dial();
  }

  /** Moves from a read-only member to one with a quorum. */
  private moveTo(server: Endpoint): void {
    if (this.phase !== 'live' || !this.isReadOnly) return;
    this.hosts.prefer(server);
    this.drop(`${formatEndpoint(server)} has a quorum`, true);
  }

  private refused(error: LoginRefused): void {
    const cause = `${this.serverName} ${error.message}`;
    if (error.isTemporary(this.isAnnounced)) this.drop(cause, true, error);
    else this.finish('auth-failed', cause, error);
  }

  private finish(state: FinalState, cause: string, error?: LoginRefused): void {
    if (this.phase !== 'idle' && this.phase !== 'waiting' && this.outbox !== null) this.outbox.hangUp = cause;
    this.phase = 'over';
    this.final = state;
    this.splitter.reset();
    this.login.leave();
    const refusal = error?.refusal ?? 'credentials';
    this.publish(
      state === 'auth-failed' ? { name: state, cause, refusal, ...error?.details } : { name: state },
    );
    this.talk.end(FINAL_ERROR[state], state);
  }

  private publish(state: ClientState): void {
    this.outbox?.deliveries.push({ type: 'state', state });
  }

  // Timeouts and pings

  private tick(nowMs: number): void {
    const gap = nowMs - this.nowMs;
    this.nowMs = nowMs;
    this.talk.nowMs = nowMs;
    const stalledMs = gap > STALL_MS ? gap : 0;
    this.lastHeardMs += stalledMs;
    this.connectDeadlineMs += stalledMs;
    if (this.isUnreachable) {
      this.finish('expired', 'no server responded within the session timeout');
    } else if (this.phase === 'waiting') {
      if (nowMs >= this.retryAtMs) this.dial();
    } else if (CONNECTING.includes(this.phase)) {
      // A pending answer of the login has its own timeout.
      if (nowMs >= this.connectDeadlineMs && this.login.pending === null)
        this.drop(`no response from ${this.serverName}`, true);
    } else if (this.phase === 'live' || this.phase === 'closing') {
      this.keepAlive(nowMs);
    }
    if (this.phase === 'closing' && nowMs >= (this.talk.closeRequest?.deadlineAtMs ?? Infinity)) {
      this.finish('closed', 'the server did not acknowledge the close in time');
    }
    this.talk.queues.expire(nowMs);
  }

  private get isUnreachable(): boolean {
    if (this.limits.expireWhenUnreachable !== true || !this.isAnnounced) return false;
    const isAway = this.phase === 'waiting' || CONNECTING.includes(this.phase);
    return isAway && this.nowMs - this.lastContactMs >= this.ticket.timeoutMs * GIVE_UP_SHARE;
  }

  /**
   * Closes the connection if the server has sent nothing for two thirds of the session timeout. Sends a ping if we have
   * sent nothing for one third of it, or for `LONGEST_PING_INTERVAL_MS` if that is shorter.
   */
  private keepAlive(nowMs: number): void {
    const silentMs = nowMs - this.lastHeardMs;
    if (silentMs >= (this.ticket.timeoutMs * 2) / 3) {
      this.drop(`${this.serverName} was silent for ${Math.round(silentMs)} ms`, true);
      return;
    }
    if (this.isReadOnly && this.search.isDue(nowMs) && this.outbox !== null)
      this.outbox.probe = this.hosts.other();
    const pingAfterMs = Math.min(this.ticket.timeoutMs / 3, LONGEST_PING_INTERVAL_MS);
    if (this.phase === 'live' && nowMs - this.talk.lastSentMs >= pingAfterMs) this.talk.ping();
  }

  // Messages from the server

  private received(bytes: Uint8Array): void {
    if (!LISTENING.includes(this.phase)) return;
    this.lastHeardMs = this.nowMs;
    if (this.phase !== 'greeting') this.lastContactMs = this.nowMs;
    try {
      this.splitter.push(bytes, this.onFrame);
      if (this.phase === 'live') this.endWith(this.talk.checkLag(bytes.length, this.ticket.timeoutMs));
    } catch (error) {
      if (error instanceof LoginRefused) this.refused(error);
      else if (error instanceof JuteError)
        this.drop(`${this.serverName} does not speak ZooKeeper's protocol: ${error.message}`, true);
      else throw error;
    }
  }

  private readonly onFrame = (bytes: Uint8Array, start: number, end: number): boolean => {
    const reader = this.reader.reset(bytes, start, end);
    if (this.phase === 'greeting') this.greeted(reader);
    else if (this.phase === 'login') this.loginAnswered(reader);
    else this.endWith(this.talk.hear(reader));
    return LISTENING.includes(this.phase);
  };

  private greeted(reader: ByteReader): void {
    const response = readGreetingReply(reader);
    const isReadOnly = reader.remaining() > 0 && reader.bool();
    const { ticket } = this;
    const had = ticket.isKnown;
    if (typeof response === 'string') {
      this.drop(`${this.serverName} ${response}`, true);
    } else if (response.timeoutMs <= 0) {
      if (!had) throw new JuteError('malformed', 'a new session was rejected', reader.offset);
      this.finish('expired', 'the session has expired');
    } else if (had && response.sessionId !== ticket.id) {
      // The server opened a new session instead of resuming ours. ClickHouse Keeper never resumes a session.
      this.finish('expired', 'the server opened another session instead');
    } else {
      ticket.take(response, isReadOnly);
      this.talk.isKeeper = isKeeperPassword(response.password);
      this.talk.gate.granted(this.talk.isKeeper);
      this.lastContactMs = this.nowMs;
      this.talk.confirmation.granted(this.talk.lastSentMs, ticket.timeoutMs);
      this.isReadOnly = isReadOnly;
      this.isReattached = had && this.isAnnounced;
      if (this.login.isNeeded) this.beginLogin();
      else this.goLive();
    }
  }

  private beginLogin(): void {
    try {
      this.login.begin(this.outgoing, this.talk.lastXid + 1);
      this.phase = 'login';
    } catch (error) {
      this.drop(`the login cannot begin: ${(error as Error).message}`, true);
    }
  }

  private loginAnswered(reader: ByteReader): void {
    const xid = reader.i32();
    reader.i64();
    const err = reader.i32();
    const isDone =
      xid === Xid.auth
        ? this.login.authAnswered(err, reader.offset)
        : this.login.saslAnswered(reader, xid, err, this.outgoing);
    if (xid !== Xid.auth && this.outbox !== null) this.outbox.saslAnswer = this.login.pending;
    if (!isDone) return;
    this.talk.lastXid = Math.max(this.talk.lastXid, this.login.lastXid);
    this.goLive();
  }

  private goLive(): void {
    const { ticket } = this;
    this.phase = 'live';
    this.isAnnounced = true;
    this.search.begin(this.nowMs);
    this.liveSinceMs = this.nowMs;
    this.publish({
      name: this.isReadOnly ? 'read-only' : 'connected',
      sessionId: hex64(ticket.id),
      timeoutMs: ticket.timeoutMs,
      server: this.server as Endpoint,
      reattached: this.isReattached,
    });
    this.talk.begin(this.serverName);
  }

  private endWith(ending: DisconnectCause | null): void {
    if (ending === null) return;
    const { serverName } = this;
    if (ending === 'closed') this.finish('closed', 'the session is closed');
    else if (ending === 'auth-refused') this.finish('auth-failed', `${serverName} rejected the credentials`);
    else if (ending === 'too-old') this.drop(`${serverName} is too old for a request`, true);
    else if (ending === 'behind') this.drop(`the watch events of ${serverName} arrive too late`, true);
    else this.drop(`${serverName} requires a login with one of its enforced schemes`, true);
  }

  private get serverName(): string {
    return this.server === null ? 'the server' : formatEndpoint(this.server);
  }
}
