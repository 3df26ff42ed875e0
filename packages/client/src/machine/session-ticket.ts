import { type ConnectResponse, NO_SESSION, type SessionId, type Zxid } from '@vivarium/jute';
import type { Greeting } from './frames.ts';
import type { MachineLimits } from './limits.ts';

const PASSWORD_BYTES = 16;

/** The session that a server granted, with what the client needs to continue it on another server. */
export class SessionTicket {
  id: SessionId = NO_SESSION;
  /** Session timeout that the server granted; 0 until there is a session. */
  timeoutMs = 0;
  /**
   * Whether the whole ensemble knows the session. False if a read-only member created it: such a session ends with its
   * connection.
   */
  isKnown = false;
  private password = new Uint8Array(PASSWORD_BYTES);

  greeting(lastZxidSeen: Zxid, limits: MachineLimits): Greeting {
    return {
      lastZxidSeen,
      timeoutMs: limits.sessionTimeoutMs,
      sessionId: this.isKnown ? this.id : NO_SESSION,
      password: this.isKnown ? this.password : new Uint8Array(PASSWORD_BYTES),
      acceptReadOnly: limits.acceptReadOnly,
    };
  }

  take(response: ConnectResponse, isReadOnly: boolean): void {
    this.id = response.sessionId;
    this.isKnown ||= !isReadOnly;
    this.password = Uint8Array.from(response.password ?? []);
    this.timeoutMs = response.timeoutMs;
  }
}
