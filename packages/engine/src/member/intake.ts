import { ByteReader, hex64, JuteError, OpCode, type SessionId } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { Pipeline } from '../pipeline/pipeline.ts';
import type { ServerState } from '../pipeline/server-state.ts';
import type { Instant } from '../ports/input.ts';
import { STEP_REPLY_BYTES } from '../ports/limits.ts';
import type { Outbox } from '../ports/outbox.ts';
import type { Connection } from '../session/connection.ts';
import { LENGTH_BYTES, readLength } from '../session/frames.ts';
import type { Session } from '../session/session.ts';
import { fourLetterWord, TELNET_CLOSE } from './four-letter-words.ts';
import {
  agreedTimeout,
  type Handshake,
  isPasswordOf,
  readHandshake,
  writeAccepted,
  writeRefused,
} from './handshake.ts';
import { answerWithoutLeader, needsLeader } from './read-only.ts';
import { answerAuth, answerSasl, answerUnimplemented, mayAsk } from './requests.ts';

const REQUEST_HEADER_BYTES = 8;

/** Callbacks and state that `Intake` needs from the member to handle client input. */
export interface IntakeOwner {
  /** False while there is no leader: clients can neither open nor resume sessions. */
  readonly isServing: boolean;
  /** True in read-only mode: there is no leader, but clients that accept this mode can still read. */
  readonly isReadOnly: boolean;
  /** True if this member must ask the leader whether a reconnecting client's session is still alive. */
  readonly revalidates: boolean;
  /** Asks the leader whether the session is still alive. The answer is passed to `Intake.reattached`. */
  revalidate(connection: Connection, id: SessionId): void;
  close(connection: Connection, reason: Reason): void;
  pause(connection: Connection): void;
  fourLetterWord(connection: Connection, word: string): void;
  /** Opens a local session for the connection. Only this member knows the session, so no transaction is proposed. */
  openLocalSession(connection: Connection, session: Session, at: Instant): void;
  sessionClosed(session: Session, asked: boolean): void;
  /** Called when a connection has taken over an existing session. */
  sessionReattached(connection: Connection, session: Session): void;
}

/** Splits the bytes received from clients into frames, and handles handshakes and requests. */
export class Intake {
  private readonly state: ServerState;
  private readonly pipeline: Pipeline;
  private readonly owner: IntakeOwner;
  private readonly reader = new ByteReader();

  constructor(state: ServerState, pipeline: Pipeline, owner: IntakeOwner) {
    this.state = state;
    this.pipeline = pipeline;
    this.owner = owner;
  }

  /** Handles all complete frames in a chunk from the socket, and buffers the remaining bytes. */
  take(connection: Connection, bytes: Uint8Array, at: Instant, outbox: Outbox): void {
    const end = bytes.length;
    let offset = 0;
    while (offset < end) {
      if (connection.state === 'opening') {
        this.hold(connection, bytes, offset, end);
        return;
      }
      if (connection.state === 'closed' || connection.state === 'probed') return;
      if (this.isCongested(connection, outbox)) {
        connection.frames.append(bytes, offset, end);
        return;
      }
      if (connection.frames.length > 0) {
        offset = this.complete(connection, bytes, offset, end, at, outbox);
        continue;
      }
      if (end - offset < LENGTH_BYTES) {
        connection.frames.append(bytes, offset, end);
        return;
      }
      const length = readLength(bytes, offset);
      if (!this.acceptLength(connection, length)) return;
      const frameEnd = offset + LENGTH_BYTES + length;
      if (frameEnd > end) {
        connection.frames.append(bytes, offset, end);
        return;
      }
      this.frame(connection, bytes, offset + LENGTH_BYTES, frameEnd, at, outbox);
      offset = frameEnd;
    }
  }

  /** Handles bytes that arrived while the session was being opened or while large replies were being sent. */
  takeHeld(connection: Connection, at: Instant, outbox: Outbox): void {
    const { frames } = connection;
    if (frames.length === 0) return;
    this.take(connection, frames.take(), at, outbox);
  }

  /**
   * Back-pressure: true if the connection has so many unsent reply bytes that its next frame must wait until they are
   * sent.
   */
  private isCongested(connection: Connection, outbox: Outbox): boolean {
    if (connection.congested) return true;
    const replies = outbox.replies.get(connection.id);
    if (replies === undefined || replies.length < STEP_REPLY_BYTES || connection.frames.length > 0)
      return false;
    connection.congested = true;
    outbox.clientOrders.push({ type: 'tellDrained', connection: connection.id });
    return true;
  }

  /** Buffers bytes that arrive before the session is open, and pauses reading from that client. */
  private hold(connection: Connection, bytes: Uint8Array, start: number, end: number): void {
    if (connection.frames.length + end - start > this.state.config.maxBufferBytes + LENGTH_BYTES) {
      this.owner.close(connection, { code: 'tooManyBytesBeforeSession' });
      return;
    }
    connection.frames.append(bytes, start, end);
    this.owner.pause(connection);
  }

  /** Adds bytes of the chunk to a partly received frame. Returns the offset of the first byte that was not consumed. */
  private complete(
    connection: Connection,
    bytes: Uint8Array,
    start: number,
    end: number,
    at: Instant,
    outbox: Outbox,
  ): number {
    const { frames } = connection;
    let offset = start;
    if (frames.length < LENGTH_BYTES) {
      const count = Math.min(LENGTH_BYTES - frames.length, end - offset);
      frames.append(bytes, offset, offset + count);
      offset += count;
      if (frames.length < LENGTH_BYTES) return offset;
      if (!this.acceptLength(connection, readLength(frames.bytes, 0))) return end;
    }
    const total = LENGTH_BYTES + readLength(frames.bytes, 0);
    const count = Math.min(total - frames.length, end - offset);
    frames.append(bytes, offset, offset + count);
    offset += count;
    if (frames.length === total) {
      // Empty the buffer first: completing a handshake processes all buffered bytes, and would see this frame again.
      const whole = frames.take();
      this.frame(connection, whole, LENGTH_BYTES, total, at, outbox);
    }
    return offset;
  }

  /** Validates a frame's length prefix before buffering. Returns false for a four-letter command or a bad length. */
  private acceptLength(connection: Connection, length: number): boolean {
    if (connection.state === 'fresh') {
      const word = fourLetterWord(length);
      if (word !== undefined) {
        this.count(connection);
        connection.state = 'probed';
        this.owner.fourLetterWord(connection, word);
        return false;
      }
      if (length === TELNET_CLOSE) {
        this.owner.close(connection, { code: 'telnetClosed' });
        return false;
      }
    }
    if (length >= 0 && length <= this.state.config.maxBufferBytes) return true;
    const { maxBufferBytes: maxBytes } = this.state.config;
    this.owner.close(connection, { code: 'frameTooLong', bytes: length, maxBytes });
    return false;
  }

  private count(connection: Connection): void {
    this.state.statistics.received++;
    connection.received++;
  }

  private frame(
    connection: Connection,
    bytes: Uint8Array,
    start: number,
    end: number,
    at: Instant,
    outbox: Outbox,
  ): void {
    this.count(connection);
    const reader = this.reader.reset(bytes, start, end);
    if (connection.state === 'fresh') {
      this.handshake(connection, reader, at, outbox);
      return;
    }
    if (end - start < REQUEST_HEADER_BYTES) {
      this.owner.close(connection, { code: 'noRequestHeader', bytes: end - start });
      return;
    }
    const xid = reader.i32();
    const op = reader.i32();
    if (op === OpCode.auth || op === OpCode.sasl) {
      this.identify(connection, op, xid, reader, outbox);
      return;
    }
    if (!mayAsk(this.state, connection, xid, outbox)) {
      this.owner.close(connection, { code: 'authenticationRequired' });
      return;
    }
    const { session } = connection;
    // The session is being closed, and its connection with it. Do not answer further requests.
    if (session === null || session.closing) return;
    this.state.sessions.touch(session, at.monotonicMs, connection.timeoutMs);
    if (this.owner.isReadOnly && needsLeader(op)) {
      const closed = answerWithoutLeader(this.state, connection, session, op, xid, at, outbox);
      if (closed) this.owner.sessionClosed(session, true);
      return;
    }
    if (this.pipeline.request(connection, op, xid, reader, at, outbox)) return;
    answerUnimplemented(this.state, connection, xid, outbox);
    this.owner.close(connection, { code: 'notForClients', operation: op });
  }

  /** Handles auth and SASL requests. They are answered at once, ahead of the connection's queued requests. */
  private identify(
    connection: Connection,
    op: number,
    xid: number,
    reader: ByteReader,
    outbox: Outbox,
  ): void {
    try {
      const answer = op === OpCode.sasl ? answerSasl : answerAuth;
      const ending = answer(this.state, connection, xid, reader, outbox);
      if (ending !== null) this.owner.close(connection, ending);
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.owner.close(connection, { code: 'malformedAuthentication', error: error.message });
    }
  }

  private handshake(connection: Connection, reader: ByteReader, at: Instant, outbox: Outbox): void {
    let request: Handshake;
    try {
      request = readHandshake(reader);
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.owner.close(connection, { code: 'malformedConnectRequest', error: error.message });
      return;
    }
    const { state } = this;
    state.statistics.connectionRequests++;
    if (!this.owner.isServing) {
      this.owner.close(connection, { code: 'notServingClients' });
      return;
    }
    if (this.owner.isReadOnly && request.readOnly !== true) {
      this.owner.close(connection, { code: 'noLeaderForWrites' });
      return;
    }
    const known = state.tree.lastProcessedZxid;
    if (request.lastZxidSeen > known) {
      const seen = hex64(request.lastZxidSeen);
      this.owner.close(connection, { code: 'clientAhead', seen, last: hex64(known) });
      return;
    }
    connection.readOnlyAware = request.readOnly !== null;
    connection.readOnly = this.owner.isReadOnly;
    connection.timeoutMs = agreedTimeout(state.config, request.timeoutMs);
    if (request.sessionId === 0n) {
      const session = state.sessions.create(connection.timeoutMs, at.monotonicMs);
      this.attach(connection, session);
      connection.state = 'opening';
      if (this.owner.isReadOnly) this.owner.openLocalSession(connection, session, at);
      else this.pipeline.openSession(connection, session, at, outbox);
      return;
    }
    state.statistics.resumeRequests++;
    this.reattach(connection, request.sessionId, request.password, at, outbox);
  }

  /**
   * Gives a session to a new connection. The password is checked before the old connection is closed, so that guessing
   * a session id cannot disconnect its owner.
   */
  private reattach(
    connection: Connection,
    id: SessionId,
    password: Uint8Array | null,
    at: Instant,
    outbox: Outbox,
  ): void {
    if (!isPasswordOf(id, password)) {
      this.reattached(connection, id, undefined, at, outbox);
    } else if (this.owner.revalidates) {
      connection.state = 'opening';
      this.owner.revalidate(connection, id);
    } else {
      const session = this.state.sessions.find(id);
      // A member that has no leader must not report an unknown session as expired, because the session may still be
      // alive in the rest of the ensemble.
      if (session === undefined && this.owner.isReadOnly)
        this.owner.close(connection, { code: 'noLeaderForSession', session: hex64(id) });
      else this.reattached(connection, id, session, at, outbox);
    }
  }

  /** Completes the handshake of a reconnecting client; `session` is undefined if the client is refused. */
  reattached(
    connection: Connection,
    id: SessionId,
    session: Session | undefined,
    at: Instant,
    outbox: Outbox,
  ): void {
    const { sessions, statistics } = this.state;
    const writer = outbox.replyTo(connection.id);
    statistics.sent++;
    connection.sent++;
    if (session === undefined || session.closing) {
      writeRefused(writer, connection);
      this.owner.close(connection, { code: 'sessionRefused', session: hex64(id) });
      return;
    }
    if (session.connection !== null) this.owner.close(session.connection, { code: 'sessionMoved' });
    this.attach(connection, session);
    sessions.touch(session, at.monotonicMs, connection.timeoutMs);
    connection.state = 'established';
    writeAccepted(writer, connection, id);
    this.owner.sessionReattached(connection, session);
    this.takeHeld(connection, at, outbox);
  }

  private attach(connection: Connection, session: Session): void {
    connection.session = session;
    session.connection = connection;
  }
}
