import { randomUUID } from 'node:crypto';
import { hostOf } from '@vivarium/contract';
import { hex64, OpCode } from '@vivarium/jute';
import { parseMntr, readNumber, type TxnListener } from '@vivarium/observe';
import {
  isNearExpiry,
  MINUTE_MS,
  type RestoredSighting,
  SessionFold,
  type SessionRecords,
  SLOW_REPLY_MS,
} from '@vivarium/timeline';
import { putNewest } from '../../base/put-newest.ts';
import { type ExpiredSession, isOwnTimeout } from '../connection/own-sessions.ts';
import type { MemberReplies, MemberReply } from '../four-letter/ask-members.ts';
import type { ConnectionLine } from '../four-letter/parse-cons.ts';
import type { Dump } from '../four-letter/parse-dump.ts';
import { mergeDumps, timedDump } from '../four-letter/timed-dump.ts';
import type { LiveSource } from '../source.ts';
import { type EndedOwner, EndedOwners, OWNERS_MAX, type OwnedZnodes, PATHS_MAX } from './ended-owners.ts';
import { canExpireSessions, ExpiryCounters, isWritable } from './expiry-counters.ts';
import { unaskedOf } from './unasked-members.ts';

/** The cxid of a closeSession transaction caused by expiry. Clients number their own requests from 1. */
const NOBODY_ASKED = 0;
const SESSIONS_MAX = 100_000;
/** A recipe notices the loss of a znode within this time, ms. */
const LOSS_NOTICED_MS = 60_000;
/** After a longer stop, the time of an end would be too vague to list, ms. */
const CONTINUED_MS = 15 * MINUTE_MS;
/** Limits the size of the line that passes the listed owners to the next run. */
const CONTINUED_MAX = 2_000;

export type End = 'expired' | 'closed';

/** A session that the last `dump` with it showed near its expiry. */
interface SilentSession {
  readonly host: string | null;
  readonly expiresMs: number;
}

/** An owner of ephemeral znodes that the last `dump` of a run has listed. */
export interface ListedOwner extends RestoredSighting {
  readonly session: string;
  readonly paths: readonly string[];
}

export interface SessionEndStore {
  readonly stored: SessionRecords;
  readonly storedOwners: readonly OwnedZnodes[];
  /** When the stored records begin; null if there are none. */
  readonly sinceMs: number | null;
  add(changed: SessionRecords): void;
  addOwners(owned: readonly OwnedZnodes[]): void;
  addListed(owners: readonly ListedOwner[]): void;
  /** Returns the owners that the earlier run has added, once. */
  takeListed(): readonly ListedOwner[];
}

/** Feeds the fold of session ends with what other features read, and stores its records. It sends nothing itself. */
export class SessionEnds {
  readonly #sources: LiveSource;
  readonly #store: SessionEndStore;
  readonly #wallMs: () => number;
  readonly #fold: SessionFold;
  readonly #owners = new EndedOwners();
  readonly #sinceMs: number;
  /** The znodes of the owners that have ended since the last step. */
  readonly #owned = new Map<bigint, OwnedZnodes>();
  /** The ephemeral znodes in the leader's last `dump`. */
  #dumped: Dump['ephemerals'] = new Map();
  readonly #counters = new ExpiryCounters();
  /** Includes the sessions that have ended. */
  readonly #timeouts = new Map<bigint, number>();
  readonly #silent = new Map<bigint, SilentSession>();
  readonly #countedAnswers = new WeakSet<object>();
  /** The ID of the record of each session that this process has lost. */
  readonly #recordedLosses = new Map<ExpiredSession, string>();
  /** The sessions that earlier runs have lost. */
  readonly #lostEarlier: ReadonlySet<bigint>;
  /** Since when no server has been known to commit; null while one does. */
  #blockedSinceMs: number | null;
  #records: SessionRecords;

  constructor(sources: LiveSource, store: SessionEndStore, wallMs: () => number) {
    this.#sources = sources;
    this.#store = store;
    this.#wallMs = wallMs;
    const idPrefix = `${randomUUID().slice(0, 8)}-`;
    const isOwn = (session: bigint, timeoutMs: number | null): boolean =>
      this.#isOwn(session) || isOwnTimeout(timeoutMs);
    const { stored } = store;
    const wasClosed = (session: bigint): boolean => sources.writer.clients.own.sessions.wasClosed(session);
    this.#fold = new SessionFold({ idPrefix, stored, isOwn, wasClosed });
    this.#owners.add(stored.ends, store.storedOwners);
    this.#lostEarlier = new Set(stored.ends.flatMap(({ lostId }) => (lostId ? BigInt(lostId) : [])));
    this.#blockedSinceMs = wallMs();
    this.#continueListed();
    this.#sinceMs = store.sinceMs ?? wallMs();
    this.#records = this.#fold.records;
    sources.transactions.listen({ before: (txn) => this.#onTxn(txn), after() {} });
    sources.sessions.listen((_lines, isWhole, answers) => this.#onConnections(answers, isWhole));
    sources.sessions.onDump((dumps) => this.#onDumps(dumps));
    sources.status.subscribe((event) => {
      if (event.type === 'clockSetBack') this.#setClockBack(Math.round(event.byMs));
      this.#fold.listed.readWritability(isWritable(sources.status.viewModel.current), wallMs());
      if (event.type === 'sessionOpened')
        this.#open(BigInt(event.session), hostOf(event.address), event.timeoutMs);
      if (event.type === 'sessionClosed' && sources.transactions.history === null)
        this.#fold.report({
          session: BigInt(event.session),
          how: event.cause,
          source: 'member',
          atMs: wallMs(),
        });
    });
  }

  /** The recent records. The object is replaced whenever they change. */
  get records(): SessionRecords {
    return this.#records;
  }

  get coverage(): SessionFold['coverage'] {
    return this.#fold.coverage;
  }

  /** Whether a leader's count or the tap shows every expiry. Lists of sessions show only some. */
  get seesExpiries(): boolean {
    return this.#counters.hasReadings || this.#sources.transactions.replica() !== null;
  }

  /** Whether a server committed at the last step, so that the timeouts of lost sessions are running. */
  get isExpiring(): boolean {
    return this.#blockedSinceMs === null;
  }

  /** Call about once a second. */
  step(): void {
    const nowMs = this.#nowMs();
    this.#readOutage(nowMs);
    this.#readExpiryTotals(nowMs);
    const changed = this.#fold.step(nowMs);
    this.#recordOwners(changed);
    if (changed.ends.length + changed.expiries.length === 0) return;
    this.#records = this.#fold.records;
    this.#store.add(changed);
  }

  /** Call before the store closes. The next run's first `dump` then shows which of the listed owners have ended since. */
  close(): void {
    this.step();
    const owners = [...this.#dumped].flatMap(([session, all]): ListedOwner[] => {
      const {
        dumped,
        seenMs = 0,
        host = null,
        timeoutMs = null,
        ephemerals = null,
      } = this.#fold.listed.get(session) ?? {};
      if (!dumped || all.length === 0 || this.#isOwn(session)) return [];
      const paths = all.slice(0, PATHS_MAX);
      return [{ session: hex64(session), host, timeoutMs, ephemerals, seenMs, dumped, paths }];
    });
    this.#store.addListed(owners.slice(-CONTINUED_MAX));
  }

  /** Takes the sessions that the members' logs name as expired. */
  readLoggedExpiries(sessions: readonly bigint[]): void {
    for (const session of sessions) this.#fold.readLoggedExpiry(session);
  }

  /**
   * Takes the sessions that this process has lost, so that later runs can also take them out of a leader's count. One
   * that has left the list has not expired, and must not hide the expiry of another program's session.
   */
  readLost(sessions: readonly ExpiredSession[]): void {
    for (const lost of sessions.filter((each) => !this.#recordedLosses.has(each))) {
      this.#recordedLosses.set(lost, this.#fold.readLost(lost.id, lost.atMs));
      this.#records = this.#fold.records;
    }
    const listed = new Set(sessions);
    for (const [lost, recordId] of this.#recordedLosses) {
      if (listed.has(lost)) continue;
      this.#recordedLosses.delete(lost);
      this.#fold.withdrawLost(recordId);
    }
  }

  /** Returns null if the session lives, or no data source showed how it ended. */
  endOf(session: bigint): End | null {
    const how = this.#fold.causeOf(session);
    return how === 'unknown' ? null : how;
  }

  timeoutOf(session: bigint): number | null {
    return this.#timeouts.get(session) ?? null;
  }

  /** Returns the silence of a session that was due to expire at about this time; null if it had none. */
  unheardAt(session: bigint, atMs: number): SilentSession | null {
    const silent = this.#silent.get(session);
    if (silent === undefined) return null;
    return atMs >= silent.expiresMs - SLOW_REPLY_MS && atMs <= silent.expiresMs + LOSS_NOTICED_MS
      ? silent
      : null;
  }

  /** Returns the ended owners of ephemeral znodes, oldest first, and since when they were recorded. */
  owners(): { readonly sinceMs: number; readonly ended: EndedOwner[] } {
    const { reader } = this.#sources.transactions;
    // Only the tap's copy of the tree has the ACLs. Without it, every path is from `dump`, which ignores them.
    const ended = this.#owners.all.map((owner) => ({
      ...owner,
      paths: owner.paths.filter((path) => reader?.maySee(path) ?? true),
    }));
    // A full list has dropped its oldest entries, so it covers a shorter time.
    const oldestMs = ended[0]?.atMs ?? this.#sinceMs;
    return { sinceMs: ended.length < OWNERS_MAX ? Math.min(this.#sinceMs, oldestMs) : oldestMs, ended };
  }

  /** Stores the znodes only of the owners that are indexed, so that a mass expiry cannot flood the store. */
  #recordOwners({ ends }: SessionRecords): void {
    if (ends.length + this.#owned.size === 0) return;
    this.#owners.add(ends, [...this.#owned.values()]);
    this.#store.addOwners(
      [...this.#owned].flatMap(([session, owned]) => (this.#owners.has(session) ? owned : [])),
    );
    this.#owned.clear();
  }

  #readOutage(nowMs: number): void {
    if (!isWritable(this.#sources.status.viewModel.current)) this.#blockedSinceMs ??= nowMs;
    else if (this.#blockedSinceMs !== null) {
      this.#fold.extendLost(this.#blockedSinceMs, nowMs);
      this.#blockedSinceMs = null;
    }
  }

  #continueListed(): void {
    const nowMs = this.#wallMs();
    const owners = this.#store
      .takeListed()
      .filter(({ seenMs }) => seenMs <= nowMs && nowMs - seenMs < CONTINUED_MS);
    for (const { session, paths: _paths, ...sighting } of owners)
      this.#fold.listed.restore(BigInt(session), sighting);
    this.#dumped = new Map(owners.map(({ session, paths }) => [BigInt(session), [...paths]]));
  }

  /** Everything that is kept has been moved to the clock that this reads. */
  #nowMs(): number {
    this.#sources.status.checkClock();
    return this.#wallMs();
  }

  /** Returns false if an answer is dated by the clock as it was before it was set back. */
  #isDated(replies: readonly MemberReply<unknown>[]): boolean {
    const nowMs = this.#nowMs();
    return replies.every(({ atMs }) => atMs <= nowMs);
  }

  #setClockBack(byMs: number): void {
    this.#fold.setClockBack(byMs);
    for (const [session, { host, expiresMs }] of this.#silent)
      this.#silent.set(session, { host, expiresMs: expiresMs - byMs });
  }

  #isOwn(session: bigint): boolean {
    const { writer, status } = this.#sources;
    return (
      writer.clients.hasOpened(session) ||
      this.#lostEarlier.has(session) ||
      status.ownSessions().includes(session)
    );
  }

  #open(session: bigint, host: string | null, timeoutMs: number): void {
    putNewest(this.#timeouts, session, timeoutMs, SESSIONS_MAX);
    this.#fold.open(session, host, timeoutMs, this.#wallMs());
  }

  #onTxn({ header, body }: Parameters<TxnListener['before']>[0]): void {
    if (body.type !== OpCode.createSession && body.type !== OpCode.closeSession) return;
    const session = BigInt.asUintN(64, header.sessionId);
    if (body.type === OpCode.createSession) {
      this.#open(session, null, body.timeoutMs);
      return;
    }
    const { transactions } = this.#sources;
    const how = header.cxid === NOBODY_ASKED ? 'expired' : 'closed';
    const held = transactions.tree?.ephemeralsOf(header.sessionId) ?? [];
    const atMs = Math.min(header.timeMs, this.#wallMs());
    this.#fold.report({ session, how, source: 'tap', atMs, ephemerals: held.length });
    if (held.length === 0 || this.#isOwn(session)) return;
    const paths = held.slice(0, PATHS_MAX).filter((path) => transactions.reader?.maySee(path) === true);
    const owned = { session: hex64(session), atMs, paths, count: held.length };
    this.#owned.set(session, how === 'closed' ? { ...owned, isClosed: true } : owned);
  }

  #onConnections({ replies }: MemberReplies<ConnectionLine[]>, isWhole: boolean): void {
    if (replies.length === 0 || !this.#isDated(replies)) return;
    const connections = replies.flatMap(({ list }) =>
      // A substring would keep the member's whole answer in memory.
      list.map(({ session, address, timeoutMs }) => ({
        session,
        host: this.#fold.listed.get(session)?.host ?? structuredClone(hostOf(address)),
        timeoutMs,
      })),
    );
    for (const { session, timeoutMs } of connections) {
      if (timeoutMs !== null) putNewest(this.#timeouts, session, timeoutMs, SESSIONS_MAX);
    }
    const { members } = this.#sources.status.viewModel.view();
    const leader = members.find(({ mode }) => mode === 'leader' || mode === 'standalone');
    const isComplete = isWhole && leader !== undefined && unaskedOf(members, 'cons').length === 0;
    const term = isComplete ? `${leader.id} ${leader.epoch} ${leader.condition.sinceMs}` : null;
    const times = replies.map(({ atMs }) => atMs);
    this.#fold.readConnections({ fromMs: Math.min(...times), atMs: Math.max(...times), connections, term });
  }

  #onDumps(dumps: readonly MemberReply<Dump>[]): void {
    const leading = dumps.filter(
      ({ member, list }) => !this.#isReplaced(member) && list.expiries.values().some((time) => time !== null),
    );
    if (leading.length === 0 || !this.#isDated(leading)) return;
    const timeouts = new Map([...this.#timeouts, ...dumps.flatMap(({ list }) => [...list.timeouts])]);
    // A deadline that is estimated too early would make a working client look silent.
    const { expiries, ephemerals } = mergeDumps(
      leading.map(({ list, atMs }) => timedDump(list, timeouts, atMs, 'latest')),
    );
    const atMs = Math.max(...leading.map((each) => each.atMs));
    this.#noteDepartedOwners(ephemerals, atMs);
    this.#fold.readDump({ atMs, deadlines: expiries, ephemerals, timeouts });
    for (const [session, expiresMs] of expiries) {
      const { host = null, timeoutMs = null } = this.#fold.listed.get(session) ?? {};
      if (expiresMs !== null && isNearExpiry({ expiresMs, timeoutMs }, atMs))
        putNewest(this.#silent, session, { host, expiresMs }, SESSIONS_MAX);
      else this.#silent.delete(session);
    }
  }

  /** Whether a member still lists sessions as their leader, although another member leads. */
  #isReplaced(id: number): boolean {
    const view = this.#sources.status.viewModel.current;
    const member = view.members.find((each) => each.id === id);
    return view.verdict.kind === 'led' && member?.mode === 'leader' && !canExpireSessions(member, view);
  }

  #noteDepartedOwners(ephemerals: Dump['ephemerals'], atMs: number): void {
    for (const [session, all] of this.#dumped) {
      if (ephemerals.has(session) || this.#owners.has(session) || this.#owned.has(session)) continue;
      // A substring would keep the member's whole answer in memory.
      const paths = structuredClone(all.slice(0, PATHS_MAX));
      this.#owned.set(session, { session: hex64(session), atMs, paths, count: all.length });
    }
    this.#dumped = ephemerals;
  }

  #readExpiryTotals(nowMs: number): void {
    const { status } = this.#sources;
    const view = status.viewModel.current;
    for (const member of view.members) {
      const answer = status.mntr(member.id);
      if (answer?.outcome !== 'text' || this.#countedAnswers.has(answer)) continue;
      this.#countedAnswers.add(answer);
      const metrics = parseMntr(answer.text);
      const total = readNumber(metrics.get('zk_stale_sessions_expired'));
      if (total === null) continue;
      const credited = this.#counters.read(member, total, metrics.get('zk_server_state'), view);
      this.#fold.readExpiryTotal(member.address, credited, nowMs);
    }
    for (const { fromMs, untilMs } of this.#counters.newPowerlessPeriods(view))
      this.#fold.withdrawExpiries(fromMs, untilMs);
  }
}
