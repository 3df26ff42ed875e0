import type { Zxid } from '@vivarium/jute';
import type { LoggedEntry } from '../../ports/logged-entry.ts';
import { RingQueue } from '../../ports/ring-queue.ts';
import type { QuorumVerifier } from '../verifier/verifier.ts';

interface OutstandingProposal extends LoggedEntry {
  readonly proposedMs: number;
  /** Ids of the servers that acknowledged this proposal. There are few, so an array is cheaper than a set. */
  readonly acks: number[];
}

/** Proposals of a leader that are not committed yet, in zxid order and without a gap. */
export class Proposals {
  /** Last, minimum and maximum proposal size in bytes; -1 until the first proposal. */
  readonly bytes = { last: -1, min: -1, max: -1 };
  private readonly queue = new RingQueue<OutstandingProposal>();
  private readonly verifier: QuorumVerifier;

  constructor(verifier: QuorumVerifier) {
    this.verifier = verifier;
  }

  get size(): number {
    return this.queue.length;
  }

  add(entry: LoggedEntry, nowMs: number): void {
    const last = this.queue.peekLast();
    if (last !== undefined && entry.zxid !== last.zxid + 1) {
      throw new Error(`proposal ${entry.zxid} does not follow ${last.zxid}`);
    }
    this.queue.push({ zxid: entry.zxid, entry: entry.entry, proposedMs: nowMs, acks: [] });
    const { bytes } = this;
    bytes.last = entry.entry.length;
    bytes.min = bytes.min === -1 ? bytes.last : Math.min(bytes.min, bytes.last);
    bytes.max = Math.max(bytes.max, bytes.last);
  }

  /** Records an acknowledgement. Ignores it if the proposal is already committed. */
  ack(sid: number, zxid: Zxid): void {
    const first = this.queue.peek();
    if (first === undefined || zxid < first.zxid) return;
    const acks = this.queue.at(zxid - first.zxid)?.acks;
    if (acks !== undefined && !acks.includes(sid)) acks.push(sid);
  }

  /** Records that a member's log is durable up to this zxid. */
  ackUpTo(sid: number, zxid: Zxid): void {
    for (let at = 0; at < this.queue.length; at++) {
      const each = this.queue.at(at) as OutstandingProposal;
      if (each.zxid > zxid) return;
      if (!each.acks.includes(sid)) each.acks.push(sid);
    }
  }

  /**
   * Removes a member's acknowledgements when it synchronizes again. The leader may send that member a TRUNC that drops
   * these transactions, so the member has to acknowledge them again.
   */
  revoke(sid: number): void {
    for (const { acks } of this.queue) {
      const at = acks.indexOf(sid);
      if (at !== -1) acks.splice(at, 1);
    }
  }

  /**
   * Removes and returns the oldest proposal if a quorum has acknowledged it. Proposals are committed strictly
   * in order.
   */
  takeCommittable(): LoggedEntry | null {
    const first = this.queue.peek();
    if (first === undefined || !this.verifier.isQuorum(first.acks)) return null;
    this.queue.shift();
    return first;
  }

  /** Returns the creation time of the oldest proposal that server `sid` has not acknowledged; null if there is none. */
  oldestWithout(sid: number): number | null {
    for (const each of this.queue) if (!each.acks.includes(sid)) return each.proposedMs;
    return null;
  }

  all(): LoggedEntry[] {
    return [...this.queue];
  }
}
