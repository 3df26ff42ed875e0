import { ErrorCode, OpCode } from '@vivarium/jute';
import { noteReply } from '../pipeline/answer.ts';
import { Kind, kindOf } from '../pipeline/operations.ts';
import { writeEmptyReply } from '../pipeline/reply.ts';
import type { ServerState } from '../pipeline/server-state.ts';
import type { Instant } from '../ports/input.ts';
import type { Outbox } from '../ports/outbox.ts';
import type { Connection } from '../session/connection.ts';
import type { Session } from '../session/session.ts';

/** Shortest time without a leader before read-only clients are accepted. Source: Apache's QuorumPeer. */
const GRACE_MS = 2000;

/** Returns how long a member must be without a leader before it accepts read-only clients, ms. */
export function readOnlyAfterMs(tickTimeMs: number): number {
  return Math.max(GRACE_MS, tickTimeMs);
}

/**
 * True for operations that a member cannot carry out without a leader. Source: Apache's
 * ReadOnlyRequestProcessor.
 */
export function needsLeader(op: number): boolean {
  return op === OpCode.sync || kindOf(op) === Kind.write;
}

/**
 * Refuses a write with NotReadOnly (-119). The exception is closeSession for a local session, which needs no leader
 * because no other member knows that session.
 *
 * @returns true if this closed the session
 */
export function answerWithoutLeader(
  state: ServerState,
  connection: Connection,
  session: Session,
  op: number,
  xid: number,
  at: Instant,
  outbox: Outbox,
): boolean {
  const closes = op === OpCode.closeSession && !session.committed;
  if (closes) state.sessions.remove(session.id);
  const zxid = state.tree.lastProcessedZxid;
  const error = closes ? ErrorCode.ok : ErrorCode.notReadOnly;
  noteReply(state, connection, writeEmptyReply(outbox.replyTo(connection.id), xid, zxid, error));
  connection.answer(op, xid, zxid, at.monotonicMs, at.monotonicMs);
  return closes;
}
