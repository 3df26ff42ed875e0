import type { Zxid } from '@vivarium/jute';
import type { ClientOrigin, ConnectionId, Instant } from '../ports/input.ts';
import { RingQueue } from '../ports/ring-queue.ts';
import type { SaslLogin } from '../ports/sasl.ts';
import type { ConnectionView } from '../ports/view.ts';
import type { AuthId } from '../tree/acl.ts';
import { FrameBuffer } from './frames.ts';
import { opName } from './op-name.ts';
import type { WaitingRequest } from './request.ts';
import type { Session } from './session.ts';

/**
 * State of a connection:
 * - `fresh`: no ConnectRequest has arrived yet.
 * - `opening`: the createSession transaction is not committed yet.
 * - `probed`: the client sent a four-letter command, so no more input is read.
 */
export type ConnectionState = 'fresh' | 'opening' | 'established' | 'probed' | 'closed';

/** One client connection, from accept to close. */
export class Connection {
  readonly id: ConnectionId;
  readonly origin: ClientOrigin;
  readonly establishedMs: number;
  readonly establishedWallMs: number;
  readonly frames = new FrameBuffer();
  /** Requests without a reply, oldest first. */
  readonly waiting = new RingQueue<WaitingRequest>();
  state: ConnectionState = 'fresh';
  session: Session | null = null;
  /** Session timeout from this connection's handshake, ms. */
  timeoutMs = 0;
  /** True if the client sent the readOnly byte and therefore expects it in the response. */
  readOnlyAware = false;
  /** True if a member without a leader accepted this client for reads only. */
  readOnly = false;
  /** The client's auth identities. Never mutate this array: queued requests keep the one that they arrived with. */
  ids: readonly AuthId[];
  /** The SASL login in progress; null before the client's first token. */
  sasl: SaslLogin | null = null;
  /** True while a large backlog of replies is being sent. Further requests wait until the backlog has drained. */
  congested = false;

  received = 0;
  sent = 0;
  private lastOp = 0;
  private lastXid = -1;
  private lastZxid = -1 as Zxid;
  private lastResponseMs = 0;
  private lastLatencyMs = 0;
  private minLatencyMs = Number.MAX_SAFE_INTEGER;
  private maxLatencyMs = 0;
  private sumLatencyMs = 0;
  private answered = 0;

  constructor(id: ConnectionId, origin: ClientOrigin, at: Instant) {
    this.id = id;
    this.origin = origin;
    this.establishedMs = at.monotonicMs;
    this.establishedWallMs = at.wallMs;
    const ids: AuthId[] = [{ scheme: 'ip', id: origin.address }];
    if (origin.certificateSubject !== undefined) ids.push({ scheme: 'x509', id: origin.certificateSubject });
    this.ids = ids;
  }

  /** Records an answered request for `cons`. */
  answer(op: number, xid: number, zxid: Zxid, arrivedMs: number, nowMs: number): void {
    const latencyMs = nowMs - arrivedMs;
    // Ignore the reserved negative xids of pings and similar requests, which would hide the client's last real xid.
    if (xid >= 0) this.lastXid = xid;
    this.lastOp = op;
    this.lastZxid = zxid;
    this.lastResponseMs = nowMs;
    this.lastLatencyMs = latencyMs;
    if (latencyMs < this.minLatencyMs) this.minLatencyMs = latencyMs;
    if (latencyMs > this.maxLatencyMs) this.maxLatencyMs = latencyMs;
    this.sumLatencyMs += latencyMs;
    this.answered++;
  }

  /** Resets this connection's statistics (four-letter command `crst`). */
  resetStatistics(): void {
    this.received = 0;
    this.sent = 0;
    this.lastOp = 0;
    this.lastXid = -1;
    this.lastZxid = -1 as Zxid;
    this.lastResponseMs = 0;
    this.lastLatencyMs = 0;
    this.minLatencyMs = Number.MAX_SAFE_INTEGER;
    this.maxLatencyMs = 0;
    this.sumLatencyMs = 0;
    this.answered = 0;
  }

  view(): ConnectionView {
    const { origin, session } = this;
    return {
      address: origin.address,
      port: origin.port,
      secure: origin.secure,
      queued: this.waiting.length,
      received: this.received,
      sent: this.sent,
      establishedMs: this.establishedWallMs,
      session:
        session === null
          ? null
          : {
              id: session.id,
              timeoutMs: this.timeoutMs,
              lastOp: opName(this.lastOp),
              lastCxid: this.lastXid,
              lastZxid: this.lastZxid,
              lastResponseMs: this.lastResponseMs,
              lastLatencyMs: this.lastLatencyMs,
              minLatencyMs: this.answered === 0 ? 0 : this.minLatencyMs,
              avgLatencyMs: this.answered === 0 ? 0 : this.sumLatencyMs / this.answered,
              maxLatencyMs: this.maxLatencyMs,
            },
    };
  }
}
