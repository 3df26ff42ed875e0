import type { TxnHeader } from '@vivarium/jute';
import type { AuthId } from '../tree/acl.ts';
import type { TxnBody } from '../tree/txn.ts';
import type { Connection } from './connection.ts';
import type { Session } from './session.ts';

/** A proposed write that is applied once it is committed. */
export interface Proposal {
  readonly kind: 'proposal';
  /**
   * Connection to reply to. Null for forwarded writes, and for writes that the server starts itself (session expiry,
   * container deletion).
   */
  readonly connection: Connection | null;
  /** Session of the write; null for a container deletion and for proposals received from the leader. */
  readonly session: Session | null;
  readonly xid: number;
  /** Opcode of the request. `header.type` can differ: it is `error` if the write failed. */
  readonly op: number;
  /** When the request arrived, monotonic ms. */
  readonly arrivedMs: number;
  readonly header: TxnHeader;
  readonly body: TxnBody;
  /** Size of the log entry. */
  readonly bytes: number;
  /** The encoded log entry to send to the other members; null on a standalone server. */
  readonly entry: Uint8Array | null;
}

/** A write that was forwarded to the leader. Session id and cxid identify the transaction that results from it. */
export interface WaitingForward extends Omit<WaitingRead, 'kind'> {
  readonly kind: 'forwarded';
  /** False while a leader hand-over delays the request until the next leader is ready. */
  isSent: boolean;
}

/** A sync that waits for the ensemble's confirmation. */
export interface WaitingSync extends Omit<WaitingRead, 'kind'> {
  readonly kind: 'sync';
  confirmed: boolean;
  /** False while a leader hand-over delays the request until the next leader is ready. */
  isSent: boolean;
}

/** A request that needs no transaction, such as a read. It is answered after the connection's earlier writes. */
export interface WaitingRead {
  readonly kind: 'read';
  readonly xid: number;
  readonly op: number;
  readonly arrivedMs: number;
  readonly body: Uint8Array;
  /** The client's identities when it sent the request. */
  readonly ids: readonly AuthId[];
}

export type WaitingRequest = Proposal | WaitingRead | WaitingForward | WaitingSync;

/** True if a request can be answered now, that is, if it is a read or a confirmed sync. */
export function isAnswerable(waiting: WaitingRequest): waiting is WaitingRead | WaitingSync {
  return waiting.kind === 'read' || (waiting.kind === 'sync' && waiting.confirmed);
}

/** False for a request that waits until the next leader can handle it. */
export function isSent(waiting: WaitingRequest): boolean {
  return (waiting.kind !== 'forwarded' && waiting.kind !== 'sync') || waiting.isSent;
}

/** Returns the session of a connection; throws if it has none. */
export function sessionOf({ session }: Connection): Session {
  if (session === null) throw new Error('a request was taken from a connection without a session');
  return session;
}

/** Returns the connection's oldest unanswered write, whether proposed or forwarded; null if there is no such write. */
export function firstWrite(connection: Connection): Proposal | WaitingForward | null {
  for (let at = 0; at < connection.waiting.length; at++) {
    const waiting = connection.waiting.at(at) as WaitingRequest;
    if (waiting.kind === 'proposal' || waiting.kind === 'forwarded') return waiting;
  }
  return null;
}
