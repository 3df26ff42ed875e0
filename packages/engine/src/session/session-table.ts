import { NO_SESSION, type SessionId, type Zxid } from '@vivarium/jute';
import { ExpiryBuckets } from './expiry-buckets.ts';
import { Session } from './session.ts';
import { firstSessionId, idBehindLife, nextSessionId } from './session-id.ts';

/** The sessions that a member knows, with their expiry. */
export class SessionTable {
  private readonly sessions = new Map<SessionId, Session>();
  private readonly buckets: ExpiryBuckets;
  private readonly sid: number;
  private nextId = NO_SESSION;
  /** Sessions used since the last report to the leader; null while this member expires sessions itself. */
  private touched: Map<Session, number> | null = null;
  /** Result of the last `find`. Transactions of one session often arrive in a row, and hashing a bigint is slow. */
  private lastFound: Session | undefined;

  /** `recovered` maps session ids to timeouts in ms. */
  constructor(sid: number, tickTimeMs: number, recovered: ReadonlyMap<SessionId, number>) {
    this.sid = sid;
    this.buckets = new ExpiryBuckets(tickTimeMs);
    for (const [sessionId, timeoutMs] of recovered) {
      const session = new Session(sessionId, timeoutMs);
      session.committed = true;
      this.sessions.set(sessionId, session);
    }
  }

  /** Gives recovered sessions a full timeout from now, because their clients could not reach us while we were down. */
  start(nowMs: number, wallMs: number, lastZxid: Zxid): void {
    this.buckets.start(nowMs);
    this.nextId = firstSessionId(this.sid, wallMs);
    for (const session of this.sessions.values()) {
      this.buckets.touch(session, nowMs, session.timeoutMs);
      // If the clock was set back, skip this session's id and all ids that may have been assigned after it. Ids must
      // not be reused, because the clients of expired sessions still know their passwords.
      const { id } = session;
      if (id >> 56n === this.nextId >> 56n && id >= this.nextId) this.nextId = idBehindLife(id, lastZxid);
    }
  }

  get size(): number {
    return this.sessions.size;
  }

  find(id: SessionId): Session | undefined {
    if (this.lastFound?.id !== id) this.lastFound = this.sessions.get(id);
    return this.lastFound;
  }

  all(): IterableIterator<Session> {
    return this.sessions.values();
  }

  /** Creates a session with a new id. `Session.committed` stays false until the createSession transaction commits. */
  create(timeoutMs: number, nowMs: number): Session {
    const id = this.nextId;
    this.nextId = nextSessionId(id);
    const session = new Session(id, timeoutMs);
    this.sessions.set(id, session);
    this.lastFound = session;
    this.buckets.touch(session, nowMs, timeoutMs);
    return session;
  }

  /** Adds a session whose id another member assigned. */
  adopt(id: SessionId, timeoutMs: number, nowMs: number): Session {
    const known = this.sessions.get(id);
    if (known !== undefined) return known;
    const session = new Session(id, timeoutMs);
    this.sessions.set(id, session);
    this.buckets.touch(session, nowMs, timeoutMs);
    return session;
  }

  touch(session: Session, nowMs: number, timeoutMs: number): void {
    if (session.closing) return;
    if (this.touched !== null) this.touched.set(session, timeoutMs);
    else this.buckets.touch(session, nowMs, timeoutMs);
  }

  /**
   * Sets whether this member expires sessions itself or only collects their activity for the leader. A new leader gives
   * every session a full timeout, because it may have missed activity.
   */
  setExpiring(expiring: boolean, nowMs: number): void {
    this.touched = expiring ? null : new Map();
    if (!expiring) return;
    this.buckets.start(nowMs);
    for (const session of this.sessions.values()) this.buckets.touch(session, nowMs, session.timeoutMs);
  }

  /** Returns and clears the sessions used since the last call, with their timeouts in ms. */
  takeTouched(): ReadonlyMap<Session, number> {
    const touched = this.touched ?? new Map<Session, number>();
    if (this.touched !== null) this.touched = new Map();
    return touched;
  }

  /**
   * Resets pending changes after the leader was lost: removes sessions that were never committed, and reopens
   * those that were being closed.
   */
  forgetUncommitted(): void {
    for (const session of this.sessions.values()) {
      session.connection = null;
      session.closing = false;
      if (session.committed) continue;
      this.delete(session);
    }
  }

  /**
   * Undoes the createSession and closeSession requests that a hand-over held back until their clients had disconnected.
   * Otherwise a session would expire that was never created, or one would never expire.
   * @param proposed the sessions whose request was proposed in time
   */
  forgetAbandoned(proposed: ReadonlySet<SessionId>): void {
    for (const session of this.sessions.values()) {
      if (session.connection !== null || proposed.has(session.id)) continue;
      session.closing = false;
      if (!session.committed) this.delete(session);
    }
  }

  /** Marks a session as closing. Its later requests get SessionExpired (-112) or no reply. */
  startClosing(session: Session): void {
    session.closing = true;
  }

  remove(id: SessionId): void {
    const session = this.sessions.get(id);
    if (session === undefined) return;
    this.delete(session);
    session.closing = true;
  }

  takeExpired(nowMs: number): Session[] {
    return this.buckets.takeExpired(nowMs);
  }

  private delete(session: Session): void {
    this.buckets.remove(session);
    this.sessions.delete(session.id);
    this.lastFound = undefined;
  }
}
