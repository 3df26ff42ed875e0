import {
  type ByteReader,
  ByteWriter,
  ErrorCode,
  JuteError,
  OpCode,
  watcherEvent,
  Xid,
  ZERO_ZXID,
  type Zxid,
} from '@vivarium/jute';
import { Confirmation } from './confirmation.ts';
import type { Delivery, MachineOutbox, WatchNotice } from './dialogue.ts';
import { writePing, writeRequest } from './frames.ts';
import { markKeeperStats } from './keeper-stats.ts';
import type { MachineLimits } from './limits.ts';
import type { Request, Watcher } from './request.ts';
import { RequestQueues } from './request-queues.ts';
import { VersionGate } from './version-gate.ts';
import { WatchLag } from './watch-lag.ts';
import { WatchRestore } from './watch-restore.ts';
import { ClientWatchTable } from './watch-table.ts';

const MAX_XID = 0x7fff_ffff;

/** Why the connection must be closed after something has arrived on it. */
export type DisconnectCause = 'closed' | 'auth-refused' | 'too-old' | 'login-required' | 'behind';

/**
 * Requests and replies of a session, across connections. Replies are delivered in the order of the requests, and watch
 * events keep their position among the replies. If the connection is lost, requests in flight fail with connectionLoss
 * and are never sent again. Requests made while disconnected wait for the next connection.
 */
export class Conversation<R extends Request> {
  readonly outgoing = new ByteWriter(16 * 1024);
  readonly watches = new ClientWatchTable();
  readonly queues: RequestQueues<R>;
  readonly gate = new VersionGate();
  readonly confirmation = new Confirmation();
  lastZxidSeen: Zxid = ZERO_ZXID;
  lastXid = 0;
  /** Whether ClickHouse Keeper granted the session. */
  isKeeper = false;
  /** Request that closes the session; the session ends with its reply. */
  closeRequest: R | null = null;
  outbox: MachineOutbox<R> | null = null;
  /** Current time in ms. `ConnectionMachine` updates it on each timer tick. */
  nowMs = 0;
  lastSentMs = 0;
  private readonly limits: MachineLimits;
  private readonly restore = new WatchRestore(this.watches, this.gate);
  private lag = new WatchLag();
  private isLive = false;
  private serverName = '';

  constructor(limits: MachineLimits) {
    this.limits = limits;
    this.queues = new RequestQueues((request) => this.outbox?.deliveries.push(request));
  }

  ping(): void {
    writePing(this.outgoing);
    this.sent(Xid.ping);
    this.lag.pinged(this.nowMs);
  }

  /**
   * Gives up the persistent watches if the connection is behind. Call it after `bytes` received bytes were handled, not
   * from a timer: after a pause of this process, the awaited answer may be in the socket already.
   */
  checkLag(bytes: number, timeoutMs: number): DisconnectCause | null {
    if (this.limits.dropWatchesWhenBehind !== true || !this.watches.hasLasting) return null;
    this.lag.received(bytes);
    if (this.lag.isPingDue(this.nowMs)) this.ping();
    if (!this.lag.isBehind(this.nowMs, timeoutMs)) return null;
    this.notice({ notice: 'fell-behind', watchers: this.watches.takeLasting() });
    return 'behind';
  }

  private sent(xid: number, isSync = false): void {
    this.lastSentMs = this.nowMs;
    this.confirmation.sent(xid, this.nowMs, isSync);
  }

  /** Sends a request, or queues it until there is a connection. */
  submit(request: R): void {
    const { queues } = this;
    if (queues.outstanding >= this.limits.maxOutstanding) queues.compact();
    if (queues.outstanding >= this.limits.maxOutstanding) {
      queues.settle(request, ErrorCode.throttledOp);
      return;
    }
    queues.noteDeadline(request);
    if (this.isLive && !this.gate.isAsking) this.send(request);
    else this.keep(request);
  }

  /** Sends credentials now, and again on every later connection. */
  addAuth(request: R): void {
    this.queues.auths.push(request);
    this.queues.noteDeadline(request);
    if (this.isLive) this.sendAuth(request);
  }

  close(request: R): void {
    this.closeRequest = request;
    this.send(request);
  }

  /** Continues the session on a new connection: sends credentials first, then watches, then queued requests. */
  begin(serverName: string): void {
    this.isLive = true;
    this.serverName = serverName;
    for (const request of this.queues.auths) this.sendAuth(request);
    this.restore.begin();
    this.resume();
  }

  /** Resumes sending after the version query has ended, with or without an answer. */
  versionAsked(): void {
    this.gate.isAsking = false;
    if (this.isLive) this.resume();
  }

  private resume(): void {
    if (this.restore.isDue) {
      const restored = this.restore.write(this.outgoing, this.lastZxidSeen);
      if (restored === 'ask') this.askVersion();
      else this.notice(restored);
    }
    for (const request of this.queues.queued.drain()) {
      if (request.phase !== 'queued') continue;
      if (this.gate.isAsking) this.keep(request);
      else this.send(request);
    }
  }

  private keep(request: R): void {
    request.phase = 'queued';
    this.queues.queued.push(request);
  }

  private askVersion(): void {
    this.gate.isAsking = true;
    if (this.outbox !== null) this.outbox.askVersion = true;
  }

  private send(request: R): void {
    // Every server supports the opcodes up to `OpCode.multi`, so skip the version check for these frequent requests.
    if ((request.shape.needs ?? request.shape.op) > OpCode.multi && !this.isAdmitted(request)) return;
    const xid = this.lastXid === MAX_XID ? 1 : this.lastXid + 1;
    if (!this.write(request, xid)) return;
    this.lastXid = xid;
    request.phase = 'sent';
    request.body = null;
    this.queues.inFlight.push(request);
  }

  private isAdmitted(request: R): boolean {
    const verdict = this.gate.admit(request);
    if (verdict === 'ask') {
      this.askVersion();
      this.keep(request);
    } else if (verdict === 'refuse') {
      request.body = this.gate.reason(request, this.serverName);
      this.queues.settle(request, ErrorCode.unimplemented);
    }
    return verdict === 'send';
  }

  private sendAuth(request: R): void {
    if (this.write(request, Xid.auth)) this.queues.authInFlight.push(request);
  }

  /** Encodes a request into the send buffer. If that is impossible, fails the request and returns false. */
  private write(request: R, xid: number): boolean {
    const err = writeRequest(this.outgoing, request, xid, this.limits.maxRequestBytes);
    if (err !== ErrorCode.ok) {
      this.queues.settle(request, err);
      return false;
    }
    request.xid = xid;
    this.sent(xid, request.shape.op === OpCode.sync);
    return true;
  }

  /**
   * Handles one frame from the server.
   *
   * @throws JuteError when the frame is malformed
   */
  hear(reader: ByteReader): DisconnectCause | null {
    const bytes = reader.remaining();
    const xid = reader.i32();
    const zxid = reader.i64() as Zxid;
    const err = reader.i32();
    this.confirmation.answered(xid, this.nowMs, err === ErrorCode.ok);
    if (xid === Xid.notification) this.lag.event(bytes, this.nowMs);
    else this.lag.replied(xid === Xid.ping);
    if (xid > 0) return this.answered(reader, xid, zxid, err);
    if (xid === Xid.notification) {
      const { type: eventType, path } = watcherEvent.read(reader);
      const watchers = this.watches.fire(eventType, path);
      if (watchers.length > 0) this.deliver({ type: 'watchEvent', eventType, path, zxid, watchers });
    } else if (xid === Xid.auth) {
      const request = this.queues.authInFlight.shift();
      if (request === undefined)
        throw new JuteError('malformed', 'an auth reply to no request', reader.offset);
      this.queues.settle(request, err);
      return err === ErrorCode.ok ? null : 'auth-refused';
    } else if (xid === Xid.setWatches) {
      this.notice(this.restore.answered(err, reader.offset));
      return err === ErrorCode.ok ? null : 'too-old';
    } else if (xid !== Xid.ping) {
      throw new JuteError('malformed', `a reply with xid ${xid}`, reader.offset);
    }
    return null;
  }

  private answered(reader: ByteReader, xid: number, zxid: Zxid, err: number): DisconnectCause | null {
    const request = this.queues.inFlight.peek();
    if (request === undefined || request.xid !== xid) {
      const expected = request === undefined ? 'none' : `xid ${request.xid}`;
      throw new JuteError('malformed', `a reply with xid ${xid}, expected ${expected}`, reader.offset);
    }
    // Decode the reply before removing its request from `inFlight`. If the reply is malformed, the request then stays
    // there and fails when the connection closes.
    if (err === ErrorCode.ok && request.shape.replyCodec !== null && request.phase === 'sent') {
      request.body = request.shape.replyCodec.read(reader);
      if (this.isKeeper) markKeeperStats(request.body);
    }
    this.queues.inFlight.shift();
    if (zxid > this.lastZxidSeen) this.lastZxidSeen = zxid;
    if (request.watch !== null && request.phase === 'sent') this.watches.stands(request.watch, err);
    this.queues.settle(request, err);
    if (request === this.closeRequest) return 'closed';
    if (err === ErrorCode.sessionClosedRequireSaslAuth) return 'login-required';
    return this.gate.isRefusal(request.shape.op, err) ? 'too-old' : null;
  }

  /**
   * Call when a reply is too long to receive. If it answers a multiRead, fails that request alone and returns true: its
   * caller can read the znodes singly, and the connection stays open.
   */
  skipsReply(): boolean {
    const request = this.queues.inFlight.peek();
    if (request?.shape.op !== OpCode.multiRead) return false;
    this.queues.inFlight.shift();
    this.confirmation.answered(request.xid, this.nowMs, false);
    this.queues.settle(request, ErrorCode.marshallingError);
    return true;
  }

  /** Delivers a notice about the watch itself, such as `restored`, to its watchers. */
  notice(reported: { readonly notice: WatchNotice; readonly watchers: readonly Watcher[] } | null): void {
    if (reported !== null && reported.watchers.length > 0) this.deliver({ type: 'watchNotice', ...reported });
  }

  private deliver(delivery: Delivery<R>): void {
    this.outbox?.deliveries.push(delivery);
  }

  /** Call when the server closed the connection. Servers may do that to refuse the oldest unanswered request. */
  closedByServer(): void {
    const unanswered = this.restore.pendingOp ?? this.queues.inFlight.peek()?.shape.op ?? null;
    if (this.isLive) this.gate.closed(unanswered, this.nowMs - this.lastSentMs);
  }

  /** Resets the state that belongs to the lost connection. */
  leave(): void {
    this.isLive = false;
    this.lag = new WatchLag();
    this.outgoing.reset();
  }

  /** Called when the session has ended: fails all requests with `err` and sends the notice `cause` to all watchers. */
  end(err: number, cause: WatchNotice): void {
    this.leave();
    this.queues.end(err, this.closeRequest);
    const watchers = this.watches.all();
    this.watches.clear();
    this.notice({ notice: cause, watchers });
  }
}
