// ZooKeeper tells nobody why another client's session ended, so polling shows only that a session is no longer listed.
// This fold turns the readings into records, and gives a cause only with direct evidence: the closing transaction, an
// embedded member's report, a log line, or a session that was seen connected but silent and was gone after its deadline.
//
// For example, a process with 200 sessions is killed. The next `dump` lacks them, which gives one record with a count of
// 200 and an unknown cause. The leader's count of expiries rises by 200, which is a separate record.

import { HOUR_MS } from '../model/time-units.ts';
import {
  type ConnectionsReading,
  type Departure,
  type DumpReading,
  ListedSessions,
} from './listed-sessions.ts';
import { CoverageTracker, type SessionCoverage } from './session-coverage.ts';
import {
  currentExpiries,
  currentSessionEnds,
  type ExpiryCount,
  expiriesAround,
  listOfSessions,
  type SessionEnd,
  type SessionEndCause,
  sessionsOf,
} from './session-end.ts';
import { ENDED_TOGETHER_MS, LOST_MS, SLOW_REPLY_MS } from './session-times.ts';

/** Records stay in memory, and can be corrected, for this long. */
const KEPT_MS = HOUR_MS;
/** More sessions than this that end together fill further records, which bounds the size of a stored line. */
const RECORD_SESSIONS_MAX = 5_000;
/** Short-lived clients can close millions of sessions in an hour. Only this many stay in memory. */
const CLOSED_KEPT_MAX = 20_000;

export interface SessionRecords {
  readonly ends: readonly SessionEnd[];
  readonly expiries: readonly ExpiryCount[];
}

export interface SessionFoldOptions {
  /** Starts the ID of each new record. It must differ from that of every earlier run. */
  readonly idPrefix: string;
  readonly stored: SessionRecords;
  readonly isOwn: (session: bigint, timeoutMs: number | null) => boolean;
  /** Whether Vivarium has closed a session itself. Polling cannot tell that from an expiry. */
  readonly wasClosed?: (session: bigint) => boolean;
}

export interface SessionReport {
  readonly session: bigint;
  readonly how: 'expired' | 'closed';
  readonly source: 'tap' | 'member';
  readonly atMs: number;
  readonly ephemerals?: number | undefined;
}

type Ending = Departure & { readonly how: SessionEndCause };

const isReported = ({ evidence: [source] }: Pick<SessionEnd, 'evidence'>): boolean =>
  source === 'tap' || source === 'member';

export class SessionFold {
  readonly listed = new ListedSessions();
  readonly #options: SessionFoldOptions;
  readonly #coverage = new CoverageTracker();
  /** The coverage as of the last step, so that it never runs ahead of the records. */
  #steppedCoverage: SessionCoverage | null = null;
  readonly #ends = new Map<string, SessionEnd>();
  /** The ID of the record that has each ended session. */
  readonly #recordIds = new Map<bigint, string>();
  /** Ends that the next step puts into records. */
  readonly #waiting = new Map<bigint, Ending>();
  /** Sessions that the next step takes out of their records. */
  readonly #misplaced = new Map<string, Set<bigint>>();
  /** Sessions that a log names as expired, but that have not been missed yet. */
  readonly #logged = new Set<bigint>();
  readonly #totals = new Map<string, { readonly total: number; readonly atMs: number }>();
  #expiries: readonly ExpiryCount[];
  #newExpiries: ExpiryCount[] = [];
  #changed = new Map<string, SessionEnd>();
  #lastId = 0;

  constructor(options: SessionFoldOptions) {
    this.#options = options;
    for (const end of currentSessionEnds(options.stored.ends)) this.#put(end);
    this.#changed.clear();
    this.#expiries = currentExpiries(options.stored.expiries);
  }

  /** The records of the last hour, without the older of very many closes. */
  get records(): SessionRecords {
    return { ends: [...this.#ends.values()], expiries: this.#expiries };
  }

  /** The latest time span in which the ends of sessions were followed; null if no member has listed its sessions. */
  get coverage(): SessionCoverage | null {
    return this.#steppedCoverage;
  }

  /** Returns null if the session is not known to have ended. */
  causeOf(session: bigint): SessionEndCause | null {
    return this.#endOf(session)?.how ?? null;
  }

  /** Takes a session that a transaction or a member reports as opened. */
  open(session: bigint, host: string | null, timeoutMs: number, atMs: number): void {
    if (this.causeOf(session) === null) this.listed.open(session, host, timeoutMs, atMs);
  }

  readConnections(reading: ConnectionsReading): void {
    const connections = reading.connections.filter(({ session }) => this.#isAlive(session, reading.fromMs));
    this.#depart(this.listed.readConnections({ ...reading, connections }));
    this.#coverage.readConnections(reading.atMs, reading.term, this.#longestTimeoutMs());
  }

  readDump(reading: DumpReading): void {
    const deadlines = new Map([...reading.deadlines].filter(([id]) => this.#isAlive(id, reading.atMs)));
    this.#depart(this.listed.readDump({ ...reading, deadlines }));
    this.#coverage.readDump(reading.atMs, this.#longestTimeoutMs());
  }

  /** Takes a member's total of expired sessions. It starts at 0 with the member's process. */
  readExpiryTotal(member: string, total: number, atMs: number): void {
    const earlier = this.#totals.get(member);
    this.#totals.set(member, { total, atMs });
    if (earlier === undefined || total <= earlier.total) return;
    const fromMs = Math.min(earlier.atMs, atMs) - SLOW_REPLY_MS;
    this.#newExpiries.push({ id: this.#nextId(), fromMs, atMs, count: total - earlier.total });
  }

  /** Withdraws the counts that this run has read in a period, because their leader could not commit anything then. */
  withdrawExpiries(fromMs: number, untilMs: number): void {
    for (const each of currentExpiries([...this.#expiries, ...this.#newExpiries]))
      if (this.#isOfThisRun(each) && each.atMs >= fromMs && each.atMs <= untilMs)
        this.#newExpiries.push({ ...each, count: 0 });
  }

  /**
   * Moves what this run has read and recorded to a wall clock that was set back, as the outages are moved. The times of
   * transactions come from the leader's clock, and stay.
   */
  setClockBack(byMs: number): void {
    const moved = <T extends Pick<SessionEnd, 'fromMs' | 'atMs'>>(period: T): T => ({
      ...period,
      fromMs: period.fromMs - byMs,
      atMs: period.atMs - byMs,
    });
    this.listed.setClockBack(byMs);
    this.#coverage.setClockBack(byMs);
    for (const [member, { total, atMs }] of this.#totals)
      this.#totals.set(member, { total, atMs: atMs - byMs });
    for (const [session, ending] of this.#waiting)
      if (ending.evidence[0] !== 'tap') this.#waiting.set(session, moved(ending));
    for (const end of this.#ends.values())
      if (this.#isOfThisRun(end) && end.evidence[0] !== 'tap') this.#revise(end, moved(end));
    const own = this.#expiries.filter((each) => this.#isOfThisRun(each));
    this.#newExpiries.push(...currentExpiries([...own, ...this.#newExpiries]).map(moved));
  }

  /** Takes the end of a session with its cause. That replaces whatever polling has shown. */
  report({ session, how, source, atMs, ephemerals }: SessionReport): void {
    const earlier = this.#endOf(session);
    if (earlier !== undefined && isReported(earlier)) return;
    this.#logged.delete(session);
    const known = this.#withdraw(session) ?? this.listed.remove(session, source, atMs);
    const signs = how === 'expired' && known.evidence.includes('silence') ? (['silence'] as const) : [];
    const facts = { how, fromMs: atMs, atMs, ephemerals: ephemerals ?? known.ephemerals };
    this.#waiting.set(session, { ...known, ...facts, evidence: [source, ...signs] });
  }

  /** Takes a session that a member's log names as expired. */
  readLoggedExpiry(session: bigint): void {
    if (this.listed.get(session) !== undefined) this.#logged.add(session);
    const known = this.causeOf(session) === 'unknown' ? this.#withdraw(session) : undefined;
    if (known !== undefined)
      this.#waiting.set(session, { ...known, how: 'expired', evidence: [...known.evidence, 'log'] });
  }

  /** Takes a session that Vivarium has lost, and that no list may ever have had. Returns the ID of its record. */
  readLost(session: bigint | null, atMs: number): string {
    const lostId = session === null ? null : `0x${session.toString(16)}`;
    const facts = { how: 'unknown', evidence: [], isOwn: true, lostId, fromMs: atMs, atMs } as const;
    const id = this.#nextId();
    this.#put({ id, revision: 1, ...facts, count: 1, clients: [] });
    return id;
  }

  /** Takes an outage that has ended. No lost session has expired in it, and a new leader has restarted their timeouts. */
  extendLost(outageFromMs: number, atMs: number): void {
    for (const end of this.#ends.values())
      if (end.lostId !== undefined && end.atMs + LOST_MS >= outageFromMs && end.atMs < atMs)
        this.#revise(end, { atMs });
  }

  withdrawLost(recordId: string): void {
    const end = this.#ends.get(recordId);
    if (end !== undefined) this.#revise(end, { count: 0 });
  }

  /** Puts what was read since the last step into records. Returns those that are new or corrected. */
  step(nowMs: number): SessionRecords {
    for (const [id, sessions] of this.#misplaced) {
      const end = this.#ends.get(id);
      if (end === undefined) continue;
      this.#revise(end, listOfSessions(sessionsOf(end).filter(({ session }) => !sessions.has(session))));
    }
    this.#misplaced.clear();
    this.#record([...this.#waiting.values()]);
    this.#waiting.clear();
    this.#steppedCoverage = this.#coverage.current;
    const expiries = this.#newExpiries.splice(0);
    this.#expiries = currentExpiries([...this.#expiries, ...expiries]).filter(
      ({ atMs }) => nowMs - atMs < KEPT_MS,
    );
    for (const end of this.#ends.values()) {
      if (end.how === 'unknown' && this.#isProvenExpired(end)) this.#revise(end, { how: 'expired' });
      if (end.count === 0 || nowMs - end.atMs >= KEPT_MS) this.#forget(end);
    }
    let closed = 0;
    for (const end of [...this.#ends.values()].filter(({ how }) => how === 'closed').reverse()) {
      closed += end.count;
      if (closed > CLOSED_KEPT_MAX) this.#forget(end);
    }
    const ends = [...this.#changed.values()];
    this.#changed = new Map();
    return { ends, expiries };
  }

  /** A silent client may have woken up and closed its session, so a server that counts expiries must have counted it. */
  #isProvenExpired(end: SessionEnd): boolean {
    if (!end.evidence.includes('silence')) return false;
    return (
      (this.#isOfThisRun(end) && this.#totals.size === 0) || expiriesAround(this.#expiries, end) >= end.count
    );
  }

  #longestTimeoutMs(): number | null {
    return this.listed.longestTimeoutMs(this.#options.isOwn);
  }

  #isOfThisRun({ id }: { readonly id: string }): boolean {
    return id.startsWith(this.#options.idPrefix);
  }

  #nextId(): string {
    this.#lastId += 1;
    return `${this.#options.idPrefix}${this.#lastId}`;
  }

  #endOf(session: bigint): Pick<SessionEnd, 'how' | 'evidence' | 'atMs'> | undefined {
    return this.#waiting.get(session) ?? this.#ends.get(this.#recordIds.get(session) ?? '');
  }

  /** Whether a session that is listed at `atMs` lives. If so, an end that polling has found was wrong and is withdrawn. */
  #isAlive(session: bigint, atMs: number): boolean {
    const end = this.#endOf(session);
    if (end === undefined) return true;
    if (isReported(end) || atMs <= end.atMs + SLOW_REPLY_MS) return false;
    this.#withdraw(session);
    return true;
  }

  #depart(departures: readonly Departure[]): void {
    for (const departure of departures) {
      const { session, evidence } = departure;
      const cause = this.#logged.delete(session)
        ? ({ how: 'expired', evidence: [...evidence, 'log'] } as const)
        : ({ how: this.#options.wasClosed?.(session) ? 'closed' : 'unknown' } as const);
      this.#waiting.set(session, { ...departure, ...cause });
    }
  }

  #withdraw(session: bigint): Departure | undefined {
    const waiting = this.#waiting.get(session);
    this.#waiting.delete(session);
    const end = this.#ends.get(this.#recordIds.get(session) ?? '');
    if (end === undefined) return waiting;
    this.#recordIds.delete(session);
    this.#misplaced.set(end.id, (this.#misplaced.get(end.id) ?? new Set<bigint>()).add(session));
    const hex = `0x${session.toString(16)}`;
    const client = end.clients.find(({ sessions }) => sessions.includes(hex));
    const { host = null, timeoutMs = null, ephemerals = null } = client ?? {};
    return {
      session,
      host,
      timeoutMs,
      ephemerals,
      fromMs: end.fromMs,
      atMs: end.atMs,
      evidence: end.evidence,
    };
  }

  /** Polled ends share a record if they have the same bounds. Reported ends join the latest record of their kind. */
  #record(endings: readonly Ending[]): void {
    const open = new Map<string, { end: SessionEnd; readonly added: Ending[] }>();
    const keyOf = (end: Pick<SessionEnd, 'how' | 'evidence' | 'isOwn' | 'fromMs' | 'atMs'>): string =>
      `${end.how} ${end.evidence} ${end.isOwn} ${isReported(end) || [end.fromMs, end.atMs]}`;
    if (endings.length > 0)
      for (const end of this.#ends.values()) if (isReported(end)) open.set(keyOf(end), { end, added: [] });
    const close = (key: string): void => {
      const { end, added = [] } = open.get(key) ?? {};
      if (end === undefined || added.length === 0) return;
      const atMs = added.reduce((last, each) => Math.max(last, each.atMs), end.atMs);
      this.#revise(end, { atMs, ...listOfSessions([...sessionsOf(end), ...added]) });
    };
    for (const ending of endings) {
      const { session, timeoutMs, how, evidence, fromMs, atMs } = ending;
      const facts = { how, evidence, isOwn: this.#options.isOwn(session, timeoutMs), fromMs, atMs };
      const key = keyOf(facts);
      const latest = open.get(key);
      const hasRoom = latest !== undefined && latest.end.count + latest.added.length < RECORD_SESSIONS_MAX;
      if (hasRoom && fromMs >= latest.end.fromMs && fromMs - latest.end.fromMs <= ENDED_TOGETHER_MS) {
        latest.added.push(ending);
        continue;
      }
      close(key);
      const id = this.#nextId();
      open.set(key, { end: { id, revision: 0, ...facts, count: 0, clients: [] }, added: [ending] });
    }
    for (const key of open.keys()) close(key);
  }

  #revise(end: SessionEnd, change: Partial<SessionEnd>): void {
    this.#put({ ...end, ...change, revision: end.revision + Number(!this.#changed.has(end.id)) });
  }

  #put(end: SessionEnd): void {
    this.#ends.set(end.id, end);
    this.#changed.set(end.id, end);
    for (const { session } of sessionsOf(end)) this.#recordIds.set(session, end.id);
  }

  #forget(end: SessionEnd): void {
    this.#ends.delete(end.id);
    for (const { session } of sessionsOf(end)) this.#recordIds.delete(session);
  }
}
