import type { Zxid } from '@vivarium/jute';
import type { QuorumVerifier } from '../verifier/verifier.ts';
import type { LearnerHandler } from './learner-handler.ts';

/** A `sync` request that waits until a quorum has answered a ping sent after the request arrived. */
interface Barrier {
  readonly pings: Map<LearnerHandler, number>;
  /** The `sync` is answered only after all transactions up to this zxid are committed. */
  readonly upTo: Zxid;
  readonly reached: () => void;
}

/** Tracks the `sync` requests that wait for a quorum to confirm that this server still leads. */
export class SyncBarriers {
  private barriers: Barrier[] = [];

  get size(): number {
    return this.barriers.length;
  }

  /**
   * Pings all active learners. Calls back once a quorum has answered and everything up to `upTo` is
   * committed.
   */
  add(handlers: Iterable<LearnerHandler>, upTo: Zxid, lastProposed: Zxid, reached: () => void): void {
    const barrier: Barrier = { pings: new Map(), upTo, reached };
    for (const handler of handlers) if (handler.phase === 'active') ask(barrier, handler, lastProposed);
    this.barriers.push(barrier);
  }

  /**
   * Call when a learner becomes active. Pings it once for each pending `sync`, because the learners that were pinged
   * earlier may have disconnected.
   */
  joined(handler: LearnerHandler, lastProposed: Zxid): void {
    for (const barrier of this.barriers) ask(barrier, handler, lastProposed);
  }

  consider(leader: number, verifier: QuorumVerifier, lastCommitted: Zxid): void {
    const reached = this.barriers.filter(({ pings, upTo }) => {
      if (lastCommitted < upTo) return false;
      const confirmed = [leader];
      for (const [handler, sent] of pings) if (handler.pingsAnswered >= sent) confirmed.push(handler.sid);
      return verifier.isQuorum(confirmed);
    });
    if (reached.length === 0) return;
    this.barriers = this.barriers.filter((barrier) => !reached.includes(barrier));
    for (const barrier of reached) barrier.reached();
  }
}

function ask(barrier: Barrier, handler: LearnerHandler, lastProposed: Zxid): void {
  handler.ping(lastProposed);
  barrier.pings.set(handler, handler.pingsSent);
}
