import type { Zxid } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { RecoveredState } from './recovered-state.ts';

/** Id of a client connection. Assigned by the host (the code that does a member's I/O) and never reused. */
export type ConnectionId = number;

/** Time at which an input arrived, by the monotonic clock and by the wall clock. */
export interface Instant {
  /** Monotonic, ms. For latencies and expiry. */
  readonly monotonicMs: number;
  /** Wall clock, ms since 1970. For ctime, mtime, TTL and transaction times. */
  readonly wallMs: number;
}

/** Details of a client connection that the I/O code passes to the member. */
export interface ClientOrigin {
  /** Textual IP address. */
  readonly address: string;
  readonly port: number;
  /** True if the connection uses TLS. */
  readonly secure: boolean;
  /** Subject of the client's certificate (RFC 2253), if it sent one. */
  readonly certificateSubject?: string;
}

/**
 * Id of a connection to another member: negative for an outgoing connection, positive for an incoming one. Ids are
 * never reused.
 */
export type LinkId = number;
/** The two ports on which the members of an ensemble connect to each other. */
export type MemberPortName = 'election' | 'quorum';
/** Id of a disk request, repeated in the input that reports its completion. */
export type Ticket = number;

/** Inputs that only ensemble members get: events on connections between members, and completed disk requests. */
export type QuorumInput =
  | {
      readonly type: 'linkAccepted';
      readonly at: Instant;
      readonly link: LinkId;
      readonly port: MemberPortName;
      readonly remote: string;
    }
  /** An outgoing connection to another member is established. */
  | { readonly type: 'linkOpened'; readonly at: Instant; readonly link: LinkId }
  /** A link was closed or could not be opened. `refused` is true if nothing listened at the other end. */
  | {
      readonly type: 'linkClosed';
      readonly at: Instant;
      readonly link: LinkId;
      readonly reason: Reason;
      readonly refused: boolean;
    }
  | { readonly type: 'linkBytes'; readonly at: Instant; readonly link: LinkId; readonly bytes: Uint8Array }
  /** Everything queued on this link was sent; continue a long transfer. */
  | { readonly type: 'linkDrained'; readonly at: Instant; readonly link: LinkId }
  /**
   * Result of authenticating a connection with another member (certificate or login); `reason` is null on success.
   * `remote` is host:port for an outgoing connection, the remote address for an incoming one.
   */
  | {
      readonly type: 'memberChecked';
      readonly at: Instant;
      readonly remote: string;
      readonly reason: Reason | null;
    }
  | { readonly type: 'epochStored'; readonly at: Instant; readonly ticket: Ticket }
  | {
      readonly type: 'logRead';
      readonly at: Instant;
      readonly ticket: Ticket;
      readonly entries: readonly { readonly zxid: Zxid; readonly entry: Uint8Array }[];
    }
  /** The log was truncated. `recovered` is the state that the data directory holds now. */
  | {
      readonly type: 'logTruncated';
      readonly at: Instant;
      readonly ticket: Ticket;
      readonly recovered: RecoveredState;
    };

/** Everything that can happen to a member. A finished disk write is an input like any other. */
export type MemberInput =
  | QuorumInput
  /** Timer tick, sent every 10 ms. If another input arrives while a tick is overdue, the tick is sent first. */
  | { readonly type: 'tick'; readonly at: Instant }
  | {
      readonly type: 'clientConnected';
      readonly at: Instant;
      readonly connection: ConnectionId;
      readonly origin: ClientOrigin;
    }
  /**
   * A chunk as read from the socket. The member takes ownership of `bytes`, so the I/O code must not reuse the buffer.
   */
  | {
      readonly type: 'clientBytes';
      readonly at: Instant;
      readonly connection: ConnectionId;
      readonly bytes: Uint8Array;
    }
  | {
      readonly type: 'clientGone';
      readonly at: Instant;
      readonly connection: ConnectionId;
      readonly reason: Reason;
    }
  /**
   * Answer to the command `tellDrained`: all queued replies of this connection were sent, so its next requests can be
   * handled.
   */
  | { readonly type: 'clientDrained'; readonly at: Instant; readonly connection: ConnectionId }
  /** Every record up to and including this zxid is durable. */
  | { readonly type: 'flushed'; readonly at: Instant; readonly zxid: Zxid }
  /** The log cannot be written any more. No `flushed` follows. */
  | { readonly type: 'diskFailed'; readonly at: Instant; readonly reason: Reason }
  /** The I/O code is ready for the next chunk of the snapshot that is being written. */
  | { readonly type: 'snapshotDrained'; readonly at: Instant }
  | { readonly type: 'snapshotStored'; readonly at: Instant; readonly zxid: Zxid; readonly bytes: number }
  | { readonly type: 'snapshotFailed'; readonly at: Instant; readonly reason: Reason }
  /**
   * Request to take a snapshot now, from an administrator or from the member itself. `inPlaceOf` is set if a snapshot
   * from the leader replaces a longer local history; it is the last zxid of that local history.
   */
  | { readonly type: 'snapshotWanted'; readonly at: Instant; readonly inPlaceOf?: Zxid }
  /** Asks the leader to hand over to server `to` (null: any voter in sync). Other members ignore this input. */
  | { readonly type: 'handOverWanted'; readonly at: Instant; readonly to: number | null };

type WithoutTime<Input> = Input extends unknown ? Omit<Input, 'at'> : never;

/** Result of a disk request. It is a `MemberInput` without the timestamp `at`, which is added on delivery. */
export type DiskReport = WithoutTime<
  Extract<
    MemberInput,
    {
      readonly type:
        | 'flushed'
        | 'diskFailed'
        | 'snapshotDrained'
        | 'snapshotStored'
        | 'snapshotFailed'
        | 'epochStored'
        | 'logRead'
        | 'logTruncated';
    }
  >
>;
