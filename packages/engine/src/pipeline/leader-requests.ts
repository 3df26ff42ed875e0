import { type ByteReader, OpCode } from '@vivarium/jute';
import type { Instant } from '../ports/input.ts';
import type { Outbox } from '../ports/outbox.ts';
import type { ForwardedRequest } from '../ports/replica.ts';
import type { Connection } from '../session/connection.ts';
import {
  isSent,
  sessionOf,
  type WaitingForward,
  type WaitingRequest,
  type WaitingSync,
} from '../session/request.ts';
import type { SessionTable } from '../session/session-table.ts';
import { ClientSyncs } from './client-syncs.ts';
import type { Ensemble } from './ensemble.ts';

interface Callbacks {
  /** Appends a request to the connection's queue of unanswered requests. */
  wait(connection: Connection, waiting: WaitingRequest): void;
  /** Proposes a request as if a learner had forwarded it. */
  propose(request: ForwardedRequest, at: Instant, outbox: Outbox): void;
}

/** Handles the requests that need the leader: writes that a learner receives, and syncs. */
export class LeaderRequests {
  /** True during a leader hand-over. Requests are queued until `release` is called. */
  isHolding = false;
  private readonly syncs = new ClientSyncs();
  private readonly sessions: SessionTable;
  private readonly callbacks: Callbacks;

  constructor(sessions: SessionTable, callbacks: Callbacks) {
    this.sessions = sessions;
    this.callbacks = callbacks;
  }

  /** Sends a write to the leader, which will propose it. */
  forward(
    ensemble: Ensemble,
    connection: Connection,
    op: number,
    xid: number,
    reader: ByteReader,
    at: Instant,
  ): void {
    const session = sessionOf(connection);
    if (op === OpCode.closeSession) this.sessions.startClosing(session);
    const waiting: WaitingForward = {
      kind: 'forwarded',
      xid,
      op,
      arrivedMs: at.monotonicMs,
      body: bodyOf(reader),
      ids: connection.ids,
      isSent: false,
    };
    this.callbacks.wait(connection, waiting);
    if (!this.isHolding) this.send(ensemble, connection, waiting, null);
  }

  sync(ensemble: Ensemble, connection: Connection, xid: number, reader: ByteReader, at: Instant): void {
    const waiting: WaitingSync = {
      kind: 'sync',
      xid,
      op: OpCode.sync,
      arrivedMs: at.monotonicMs,
      body: bodyOf(reader),
      ids: connection.ids,
      confirmed: false,
      isSent: false,
    };
    this.callbacks.wait(connection, waiting);
    if (!this.isHolding) this.sendSync(ensemble, connection, waiting);
  }

  /**
   * Marks the oldest pending `sync` request as answered by the leader. Returns the client's connection; null if no
   * `sync` is pending.
   */
  confirm(): Connection | null {
    return this.syncs.confirm();
  }

  /** Drops the `sync` requests that the leader has not confirmed. Call it when the leader is lost or replaced. */
  clear(): void {
    this.syncs.clear();
  }

  /**
   * Marks the requests that the previous leader has not answered as unsent, so that `release` resends them. This cannot
   * duplicate a write, because a leader commits all its proposals before it hands over.
   */
  recall(connections: Iterable<Connection>): void {
    for (const { waiting } of connections)
      for (const each of waiting)
        if (each.kind === 'forwarded' || (each.kind === 'sync' && !each.confirmed)) each.isSent = false;
  }

  /** Sends the queued requests to the leader, preserving the order of each client's requests. */
  release(ensemble: Ensemble, connections: Iterable<Connection>, at: Instant, outbox: Outbox): void {
    for (const connection of connections) {
      const waiting = [...connection.waiting].filter((each) => !isSent(each));
      // If this member is now the leader, clear the session's `closing` flag. Otherwise the requests queued before the
      // closeSession would be rejected. The flag is set again when the closeSession is prepared.
      const isClosing = waiting.some(({ op }) => op === OpCode.closeSession);
      if (isClosing && ensemble.leads) sessionOf(connection).closing = false;
      for (const each of waiting) {
        if (each.kind === 'forwarded') this.send(ensemble, connection, each, { at, outbox });
        else if (each.kind === 'sync') this.sendSync(ensemble, connection, each);
      }
    }
  }

  /**
   * Forwards a write to the leader. If `own` is given and this member is the leader, proposes the write locally
   * instead. That case occurs when the member became the leader while the write was queued.
   */
  private send(
    ensemble: Ensemble,
    connection: Connection,
    waiting: WaitingForward,
    own: { readonly at: Instant; readonly outbox: Outbox } | null,
  ): void {
    const { xid: cxid, op, body, ids } = waiting;
    const request = { sessionId: sessionOf(connection).id, cxid, op, body, ids };
    waiting.isSent = true;
    if (own !== null && ensemble.leads) this.callbacks.propose(request, own.at, own.outbox);
    else ensemble.forward(request);
  }

  private sendSync(ensemble: Ensemble, connection: Connection, waiting: WaitingSync): void {
    waiting.isSent = true;
    this.syncs.add(connection, waiting);
    ensemble.sync();
  }
}

/** Returns the body of a request as a view of the socket's buffer, which is safe because that is never reused. */
function bodyOf({ bytes, offset, end }: ByteReader): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset + offset, end - offset);
}
