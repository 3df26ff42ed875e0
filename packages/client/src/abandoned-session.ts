import { ByteReader, ByteWriter, connectResponse, ErrorCode, hex64, JuteError } from '@vivarium/jute';
import { FrameSplitter } from './machine/frame-splitter.ts';
import { type Greeting, writeClose, writeGreeting } from './machine/frames.ts';
import type { Endpoint } from './machine/host-list.ts';
import type { ConnectionListener, ServerConnection } from './socket.ts';

/** The two replies that are awaited have about 40 bytes. */
const REPLY_MAX_BYTES = 1_024;

/** `closed`: no session is left. `expires`: it has expired, or cannot be closed. `failed`: try another server. */
export type CloseOutcome = 'closed' | 'expires' | 'failed';

export type Dial = (server: Endpoint, listener: ConnectionListener) => ServerConnection;

/**
 * A session that its client could not close, because it had no connection or had given up waiting for the handshake.
 * The ensemble keeps it until it expires.
 */
export class AbandonedSession {
  private readonly dial: Dial;
  private greeting: Greeting;
  /** The connection on which a new session was requested and not granted yet. */
  private pending: ServerConnection | null;

  constructor(greeting: Greeting, dial: Dial, pending: ServerConnection | null = null) {
    this.greeting = greeting;
    this.dial = dial;
    this.pending = pending;
  }

  /** The id as "0x…"; null while the server has not granted the session. */
  get sessionId(): string | null {
    return this.pending === null && this.greeting.sessionId !== 0n ? hex64(this.greeting.sessionId) : null;
  }

  /**
   * Resumes the session at `server` and closes it. For an open handshake, it waits for that server instead; the first
   * call must then come at once. Never rejects.
   */
  closeAt(server: Endpoint, signal: AbortSignal): Promise<CloseOutcome> {
    const { pending } = this;
    this.pending = null;
    return new Promise((resolve) => {
      const splitter = new FrameSplitter(REPLY_MAX_BYTES);
      let closing: CloseOutcome | null = null;
      const end = (outcome: CloseOutcome): false => {
        signal.removeEventListener('abort', giveUp);
        connection.hangUp();
        resolve(outcome);
        return false;
      };
      // Without its id and password a session cannot be resumed.
      const giveUp = () => end(this.sessionId === null ? 'expires' : 'failed');
      const onFrame = (bytes: Uint8Array, start: number, stop: number): boolean => {
        const reader = new ByteReader().reset(bytes, start, stop);
        if (closing !== null) return end(errorOf(reader) === ErrorCode.ok ? closing : 'expires');
        closing = this.granted(reader);
        if (closing === null) return end(this.sessionId === null ? 'closed' : 'expires');
        connection.send(framed(writeClose));
        return true;
      };
      const listener: ConnectionListener = {
        up: () => connection.send(framed((out) => writeGreeting(out, this.greeting))),
        received(bytes) {
          try {
            splitter.push(bytes, onFrame);
          } catch (error) {
            if (!(error instanceof JuteError)) throw error;
            giveUp();
          }
        },
        // A server that hangs up instead of answering has refused a new session.
        down: () => end(this.sessionId === null ? 'closed' : 'failed'),
      };
      const connection = (pending?.handTo(listener) ?? this.dial(server, listener)).unref();
      if (signal.aborted) giveUp();
      else signal.addEventListener('abort', giveUp);
    });
  }

  /** Reads the answer to the greeting. Returns the outcome of closing the granted session; null if none was granted. */
  private granted(reader: ByteReader): CloseOutcome | null {
    const { sessionId, password, timeoutMs } = connectResponse.read(reader);
    if (timeoutMs <= 0) return null;
    // ClickHouse Keeper never resumes a session, and grants another one.
    if (this.sessionId !== null) return sessionId === this.greeting.sessionId ? 'closed' : 'expires';
    this.greeting = { ...this.greeting, sessionId, password: Uint8Array.from(password ?? []) };
    return 'closed';
  }
}

function errorOf(reply: ByteReader): number {
  reply.i32();
  reply.i64();
  return reply.i32();
}

function framed(write: (out: ByteWriter) => void): Uint8Array {
  const out = new ByteWriter();
  write(out);
  return out.copy();
}
