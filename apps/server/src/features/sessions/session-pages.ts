import {
  hostOf,
  isSessionLate,
  MANY_SESSIONS,
  readSessionSearch,
  type SessionGroup,
  type SessionList,
  type SessionPage,
  type SessionPageBody,
  type SessionView,
} from '@vivarium/contract';
import { memoized } from '../../base/memoized.ts';
import { matchingSessions } from './match-sessions.ts';
import { groupsOf, type SessionRole } from './session-groups.ts';
import { busiestHosts, expiringFirst, mostEphemerals } from './session-rankings.ts';
import type { SessionReading, SessionRegistry } from './session-registry.ts';

const MATCHES_DEFAULT = 500;
/** Time between two readings for the page Applications, which shows only the member of a session, ms. */
const MEMBERS_MS = 15_000;
/** Somebody who has the session list open waits only this share of the pause after a costly reading. */
const OPEN_PAUSE_SHARE = 1 / 10;
const GROUPS_MAX = 500;
/** Rows that the collapsed groups share, and the least and most that one of them gets. */
const SHARED_ROWS = 400;
const GROUP_ROWS_MIN = 4;
const GROUP_ROWS_MAX = 200;

export interface SessionPagesDeps {
  readonly sessions: Pick<SessionRegistry, 'read'>;
  /** Returns the known role of each session by alias, without waiting for a search. */
  readonly roles: () => ReadonlyMap<string, SessionRole>;
  readonly nameOf: (member: number) => string;
  /** Whether a member has served without a break since a time. Otherwise its sessions may have moved. */
  readonly hasServedSince?: (member: number, atMs: number) => boolean;
  readonly wallMs: () => number;
}

type SessionTotals = Pick<SessionPage, 'counts' | 'expiring' | 'holders' | 'hosts'>;

const retentionMsOf = ({ pauseMs }: SessionReading): number => Math.round(pauseMs * OPEN_PAUSE_SHARE);

/** Filters, groups, sorts and pages the session list. Keeps the last reading, so that paging does not ask the members. */
export class SessionPages {
  readonly #deps: SessionPagesDeps;
  readonly #members = { askedAtMs: Number.NEGATIVE_INFINITY, readAtMs: 0, ids: new Map<string, number>() };
  #latest: SessionReading | null = null;
  #lastKnown: SessionReading | null = null;
  /** The last reading that was asked for without any rows, to prepare for a visit. */
  #ahead: Promise<unknown> | null = null;

  constructor(deps: SessionPagesDeps) {
    this.#deps = deps;
  }

  /** Without `withIds`, session ids are not returned, and only a complete one finds its session. */
  async page(body: SessionPageBody, withIds: boolean): Promise<SessionPage> {
    const { q = '', offset = 0, limit = MATCHES_DEFAULT, chosen, also = [] } = body;
    const current = await this.#reading(body);
    const lastKnown = body.orLastKnown === true && !current.hasSource ? this.#lastKnown : null;
    // The last list of the members says more than the owners in a tree that is just as old.
    const owned = body.withOwners === true && lastKnown === null ? await current.withOwners?.() : undefined;
    const reading = owned ?? lastKnown ?? current;
    const list = reading.list(withIds);
    // The tree names neither hosts nor members.
    const by = owned?.hasSource === false && body.by !== undefined ? 'application' : (body.by ?? 'none');
    const { sessions, ...about } = list;
    const { blind, sources = [] } = current.list(withIds);
    const matches = q.trim() !== '' || by === 'none' ? await this.#search(reading, sessions, body) : null;
    return {
      ...about,
      blind,
      sources,
      ageMs: Math.max(0, Math.round(this.#deps.wallMs() - current.readAtMs)),
      keptMs: retentionMsOf(current),
      hasSource: current.hasSource,
      isLastKnown: reading === lastKnown,
      hasIds: withIds,
      ...figuresOf(sessions, list),
      matches: matches && { count: matches.length, sessions: matches.slice(offset, offset + limit) },
      groups: matches === null && by !== 'none' ? this.#groups(list, by, body) : [],
      named: sessions.filter(({ alias }) => alias === chosen || also.includes(alias)),
    };
  }

  /** Returns the name of each session's member by alias, from a recent reading. It renews that in the background. */
  members(): ReadonlyMap<string, string> {
    const { nameOf, hasServedSince, wallMs } = this.#deps;
    const nowMs = wallMs();
    if (Math.abs(nowMs - this.#members.askedAtMs) >= MEMBERS_MS) {
      this.#members.askedAtMs = nowMs;
      this.#reading({ maxAgeMs: Math.max(MEMBERS_MS, this.#latest?.pauseMs ?? 0) }).then(
        (reading) => {
          const { sessions, readAtMs } = reading.list(false);
          this.#members.readAtMs = readAtMs;
          this.#members.ids = new Map(
            sessions.flatMap(({ alias, member }) => (member === null ? [] : [[alias, member]])),
          );
        },
        () => undefined,
      );
    }
    const { ids, readAtMs } = this.#members;
    const moved = new Set(
      [...new Set(ids.values())].filter((id) => hasServedSince?.(id, readAtMs) === false),
    );
    return new Map([...ids].flatMap(([alias, id]) => (moved.has(id) ? [] : [[alias, nameOf(id)]])));
  }

  async #reading(body: SessionPageBody): Promise<SessionReading> {
    const { maxAgeMs = 0, largeMaxAgeMs = maxAgeMs, limit } = body;
    const { sessions, wallMs } = this.#deps;
    const isAhead = limit === 0;
    const isRecent = (reading: SessionReading | null): reading is SessionReading => {
      if (reading === null) return false;
      const wantedMs = reading.count > MANY_SESSIONS ? largeMaxAgeMs : maxAgeMs;
      const pauseMs = isAhead ? reading.pauseMs : retentionMsOf(reading);
      return Math.abs(wallMs() - reading.readAtMs) < Math.max(wantedMs, pauseMs);
    };
    // A page may be opened while the reading that its browser asked for in advance is still under way.
    if (largeMaxAgeMs > 0 && this.#ahead !== null && !isRecent(this.#latest)) await this.#ahead;
    if (isRecent(this.#latest)) return this.#latest;
    const reading = sessions.read().then((read) => {
      this.#latest = read;
      if (read.hasSource) this.#lastKnown = read;
      return read;
    });
    if (isAhead) this.#ahead = reading.catch(() => undefined);
    return reading;
  }

  async #search(
    reading: SessionReading,
    sessions: readonly SessionView[],
    { q = '', labels = [] }: SessionPageBody,
  ): Promise<readonly SessionView[]> {
    const search = readSessionSearch(q);
    const { digits, isWholeId, path } = search;
    const found = new Map(
      await reading.find({
        ...(isWholeId ? { id: `0x${digits}` } : {}),
        ...(path === null ? {} : { path }),
      }),
    );
    const texts = new Map(labels.map(({ alias, text }) => [alias, text]));
    const describe = ({ alias, member }: SessionView): string =>
      `${member === null ? '' : this.#deps.nameOf(member)} ${texts.get(alias) ?? ''}`;
    return matchingSessions(sessions, search, [...found.keys()], describe).map((session) => {
      const holds = found.get(session.alias);
      return holds ? { ...session, holds } : session;
    });
  }

  #groups(
    { sessions, readAtMs }: SessionList,
    by: 'application' | 'host' | 'member',
    { open = [], chosen }: SessionPageBody,
  ): SessionGroup[] {
    const { roles, nameOf } = this.#deps;
    const memberName = ({ member }: SessionView) => (member === null ? null : nameOf(member));
    const isChosen = ({ alias }: SessionView): boolean => alias === chosen;
    const groups = groupsOf(sessions, by, { roles: roles(), readAtMs, memberName }).filter(
      (group, index) => index < GROUPS_MAX || group.late > 0 || group.sessions.some(isChosen),
    );
    const wanted = new Map(open.map(({ key, rows }) => [key, rows]));
    const share = Math.max(GROUP_ROWS_MIN, Math.ceil(SHARED_ROWS / groups.length));
    return groups.map((group) => {
      const rows = Math.max(Math.min(GROUP_ROWS_MAX, share + group.late), wanted.get(group.key) ?? 0);
      return {
        ...group,
        sessions: group.sessions.filter((session, index) => index < rows || isChosen(session)),
      };
    });
  }
}

/** The figures of a reading's sessions, which are the same for all its pages. */
const figuresOf = memoized(
  (sessions: readonly SessionView[], list: SessionList): SessionTotals => ({
    counts: countsOf(list),
    expiring: expiringFirst(sessions),
    holders: mostEphemerals(sessions),
    hosts: busiestHosts(sessions, list.limits),
  }),
);

function countsOf({ sessions, readAtMs }: SessionList): SessionPage['counts'] {
  const clients = sessions.filter(({ own }) => !own);
  const addresses = sessions.flatMap(({ address }) => address ?? []);
  return {
    all: sessions.length,
    own: sessions.length - clients.length,
    late: clients.filter((session) => isSessionLate(session, readAtMs)).length,
    disconnected: clients.filter(({ isDisconnected }) => isDisconnected).length,
    withExpiry: clients.filter(({ expiresMs }) => expiresMs !== null).length,
    withAddress: addresses.length,
    withEphemeralCount: sessions.filter(({ ephemeralCount }) => ephemeralCount !== null).length,
    hosts: new Set(addresses.map(hostOf)).size,
  };
}
