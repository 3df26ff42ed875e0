import type { SessionId } from '@vivarium/jute';
import type { Connection } from './connection.ts';

/** A client's session. */
export class Session {
  readonly id: SessionId;
  /**
   * Timeout negotiated when the session was created. Logs and snapshots store this value, even if the client negotiates
   * another timeout when it reconnects.
   */
  readonly timeoutMs: number;
  /** The connection that currently uses the session. */
  connection: Connection | null = null;
  /** When the session expires, rounded up to a tick, monotonic ms; 0 if no expiry is scheduled. */
  expiresMs = 0;
  /** True while the session's closeSession transaction is pending. New requests are rejected. */
  closing = false;
  /** True once the createSession transaction is committed. Snapshots include only such sessions. */
  committed = false;

  constructor(id: SessionId, timeoutMs: number) {
    this.id = id;
    this.timeoutMs = timeoutMs;
  }
}
