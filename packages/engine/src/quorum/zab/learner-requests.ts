import {
  ByteReader,
  ByteWriter,
  forwardedRequest,
  NO_ZXID,
  OpCode,
  PacketType,
  type QuorumPacket,
  touchedSession,
} from '@vivarium/jute';
import type { LinkId } from '../../ports/input.ts';
import type { ZabReplica } from '../../ports/replica.ts';
import type { StepContext } from '../../ports/step-context.ts';
import type { LearnerHandler } from './learner-handler.ts';
import { packet, SYNC } from './packets.ts';

const NO_BYTES = new Uint8Array(0);

/** Handles the requests that learners send for their clients: writes, syncs and session revalidations. */
export class LearnerRequests {
  private readonly handlers: ReadonlyMap<LinkId, LearnerHandler>;
  private readonly replica: ZabReplica;
  private readonly confirm: (reached: () => void) => void;
  /** True during a leader hand-over. Requests are queued meanwhile, and the learners resend them to the next leader. */
  isHeld = false;

  /** `confirm` calls back once all proposals so far are committed and a quorum still follows this leader. */
  constructor(
    handlers: ReadonlyMap<LinkId, LearnerHandler>,
    replica: ZabReplica,
    confirm: (reached: () => void) => void,
  ) {
    this.handlers = handlers;
    this.replica = replica;
    this.confirm = confirm;
  }

  /**
   * Handles a learner's request, or queues it. An Apache follower matches each answer to its oldest request, so answers
   * must keep the order of the requests. While a learner's sync is unanswered, its other requests therefore wait,
   * unless they are syncs too. Source: Apache's CommitProcessor, queuedWriteRequests.
   */
  take(handler: LearnerHandler, each: QuorumPacket, step: StepContext): void {
    if (this.isHeld || handler.waits(isSync(each))) handler.wait(each);
    else this.begin(handler, each, step);
  }

  /** Starts each learner's queued requests in order, until one of them has to keep waiting. */
  takeWaiting(step: StepContext): void {
    if (this.isHeld) return;
    for (const handler of this.handlers.values()) {
      for (let next = handler.takeWaiting(isSync); next !== null; next = handler.takeWaiting(isSync)) {
        this.begin(handler, next, step);
      }
    }
  }

  /** Restarts the timeout of each session that a learner lists as active in its ping reply. */
  touched(data: Uint8Array | null, step: StepContext): void {
    const reader = new ByteReader(data ?? NO_BYTES);
    while (reader.remaining() > 0) {
      const { sessionId, timeoutMs } = touchedSession.read(reader);
      this.replica.touch(sessionId, timeoutMs, step);
    }
  }

  revalidate(handler: LearnerHandler, data: Uint8Array | null, step: StepContext): void {
    const { sessionId, timeoutMs } = touchedSession.read(new ByteReader(data ?? NO_BYTES));
    const answer = new ByteWriter(9);
    answer.i64Big(sessionId);
    answer.bool(this.replica.touch(sessionId, timeoutMs, step));
    handler.send(packet(PacketType.revalidate, NO_ZXID, answer.copy()));
  }

  private begin(handler: LearnerHandler, each: QuorumPacket, step: StepContext): void {
    const reader = new ByteReader(each.data ?? NO_BYTES);
    const { sessionId, cxid, type } = forwardedRequest.read(reader);
    if (type === OpCode.sync) {
      handler.syncs++;
      this.confirm(() => {
        handler.syncs--;
        if (this.handlers.get(handler.link) === handler) handler.send(SYNC);
      });
      return;
    }
    const body = reader.bytes.subarray(reader.offset, reader.end);
    this.replica.propose({ sessionId, cxid, op: type, body, ids: each.authinfo ?? [] }, step);
  }
}

function isSync(each: QuorumPacket): boolean {
  return forwardedRequest.read(new ByteReader(each.data ?? NO_BYTES)).type === OpCode.sync;
}
