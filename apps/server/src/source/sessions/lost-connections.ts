import { hasMissedHeartbeat } from '@vivarium/timeline';
import type { MemberReply } from '../four-letter/ask-members.ts';
import type { ConnectionLine } from '../four-letter/parse-cons.ts';

const SESSIONS_MAX = 100_000;
/** A session is forgotten this many timeouts after `cons` last listed it, but no sooner than `RETENTION_MIN_MS`. */
const RETENTION_TIMEOUTS = 2;
const RETENTION_MIN_MS = 600_000;

type LastConnection = Pick<ConnectionLine, 'address' | 'timeoutMs'> & { readonly atMs: number };

/** Remembers the address and timeout of each session, because `cons` drops both when the connection closes. */
export class LostConnections {
  readonly #last = new Map<bigint, LastConnection>();
  /** For sessions that `cons` has never listed: the deadline, and the time that was left when it was first seen. */
  #deadlines = new Map<bigint, { readonly expiresMs: number; readonly leftMs: number }>();

  note(replies: readonly Pick<MemberReply<readonly ConnectionLine[]>, 'list' | 'atMs'>[]): void {
    const nowMs = Math.max(...replies.map(({ atMs }) => atMs));
    for (const { list, atMs } of replies)
      for (const { session, address, timeoutMs } of list) {
        this.#last.delete(session);
        // A substring would keep the member's whole answer in memory.
        this.#last.set(session, { address: structuredClone(address), timeoutMs, atMs });
      }
    for (const [session, { atMs, timeoutMs }] of this.#last) {
      const retentionMs = Math.max(RETENTION_MIN_MS, RETENTION_TIMEOUTS * (timeoutMs ?? 0));
      if (nowMs - atMs > retentionMs || this.#last.size > SESSIONS_MAX) this.#last.delete(session);
    }
  }

  lastOf(session: bigint): LastConnection | undefined {
    return this.#last.get(session);
  }

  /**
   * Returns those of the sessions without a listed connection that have lost it. One that was never listed may be new,
   * or use another client port, so it must also have missed a heartbeat. Clients send one after a third of the timeout.
   * @param unlisted the deadline of each such session
   */
  lostAmong(unlisted: ReadonlyMap<bigint, number>, nowMs: number): Set<bigint> {
    const lost = new Set<bigint>();
    const earlier = this.#deadlines;
    this.#deadlines = new Map();
    for (const [session, expiresMs] of unlisted) {
      const known = earlier.get(session);
      const first = known?.expiresMs === expiresMs ? known : { expiresMs, leftMs: expiresMs - nowMs };
      this.#deadlines.set(session, first);
      const deadline = { expiresMs, timeoutMs: first.leftMs };
      if (this.#last.has(session) || hasMissedHeartbeat(deadline, nowMs)) lost.add(session);
    }
    return lost;
  }
}
