import {
  type BlastRadius,
  type CloseSessionResult,
  type ConnectionLimit,
  SESSION_PATHS_MAX,
  type SessionList,
  type SessionView,
  type WatchList,
  type WatchQuery,
  type ZnodeSessions,
} from '@vivarium/contract';
import { compareNames, hex64, isWithin } from '@vivarium/jute';
import type { Author } from '../../base/author.ts';
import { apiError } from '../../base/faults.ts';
import { watchSumsIn } from '../../source/four-letter/admin-lists.ts';
import { parseWchs } from '../../source/four-letter/parse-watches.ts';
import { ConnectionLimits } from '../../source/sessions/connection-limits.ts';
import type {
  MergedSession,
  SessionSources,
  SessionsSnapshot,
} from '../../source/sessions/session-sources.ts';
import type { Source } from '../../source/source.ts';
import type { AuditLog } from '../../storage/audit/audit-log.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { nodeKind } from '../../tree/node-kind.ts';
import type { SafeModeGuard } from '../../writes/guard/safe-mode.ts';
import { type EndedSessionsDeps, endedSessions } from './ended-sessions.ts';
import { type EphemeralOwners, type TreeOwners, unknownSessionFacts, withOwners } from './tree-owners.ts';
import { listWatches } from './watch-list.ts';

export interface SessionRegistryOptions {
  readonly sources: SessionSources;
  readonly aliases: SessionAliases;
  /** Returns the ids of the dashboard's current sessions. These are listed even if no member reports them. */
  readonly ownIds: () => readonly bigint[];
  /**
   * Whether the dashboard itself opened this session, for example for its canary writes. Also true for a session that
   * the dashboard has lost, because members list it until it expires.
   */
  readonly isOwn: (id: bigint) => boolean;
  readonly ended: EndedSessionsDeps;
  readonly ownerOf: (path: string) => Promise<bigint | null>;
  readonly owners: Pick<TreeOwners, 'read'>;
  readonly safeMode: SafeModeGuard;
  readonly audit: AuditLog;
  readonly connection: () => string;
  readonly closeSession: Source['closeSession'];
  readonly wallMs: () => number;
}

/** A full session id, or a path at or below which a session owns a znode. */
interface SessionSearch {
  readonly id?: string;
  readonly path?: string;
}

/** The alias of a session, and the ephemeral znode by which a search for a path has found it. */
type SessionMatch = readonly [alias: string, holds: string | null];

/** The sessions at one time. */
export interface SessionReading {
  readonly readAtMs: number;
  /** Whether any data source reported sessions. Members without a leader report none. */
  readonly hasSource: boolean;
  readonly count: number;
  /** See `SessionsSnapshot.pauseMs`. */
  readonly pauseMs: number;
  list(withIds: boolean): SessionList;
  find(search: SessionSearch): Promise<SessionMatch[]>;
  /** Returns the same reading with the owners of ephemeral znodes from the tree. Absent if a data source lists them. */
  readonly withOwners?: () => Promise<SessionReading>;
}

/**
 * Lists sessions and the effects of ending one: which znodes are deleted and which sessions are notified. Works for any
 * ensemble whose members report this information.
 */
export class SessionRegistry {
  readonly #options: SessionRegistryOptions;
  readonly #limits: ConnectionLimits;

  constructor(options: SessionRegistryOptions) {
    this.#options = options;
    this.#limits = new ConnectionLimits(options.sources.fourLetter);
  }

  /** Lists all sessions. Set `withIds` to include their real ids, for users with the right to end sessions. */
  async list(withIds: boolean): Promise<SessionList> {
    return (await this.read()).list(withIds);
  }

  /** Asks the members for their sessions. */
  async read(): Promise<SessionReading> {
    const { sources, wallMs, owners } = this.#options;
    const snapshot = await sources.read(false);
    // Read the limits only after the sessions, not in parallel. Each four-letter command opens a connection, and this
    // host may be near `maxClientCnxns`.
    const limits = await this.#limits.read();
    const readAtMs = wallMs();
    const reading = this.#readingOf(snapshot, limits, readAtMs, null);
    if (!lacksEphemerals(snapshot)) return reading;
    return {
      ...reading,
      withOwners: async () => this.#readingOf(snapshot, limits, readAtMs, await owners.read()),
    };
  }

  #readingOf(
    snapshot: SessionsSnapshot,
    limits: readonly ConnectionLimit[],
    readAtMs: number,
    owners: EphemeralOwners | null,
  ): SessionReading {
    const { ownIds, ended } = this.#options;
    const { blind, timeoutsCount } = snapshot;
    const sessions = owners === null ? snapshot.sessions : withOwners(snapshot.sessions, owners);
    // List the dashboard's own sessions even if no member reports them, but not among the owners.
    const missing = owners === null ? ownIds().filter((id) => !sessions.has(id)) : [];
    const viewsOf = (withIds: boolean): SessionView[] =>
      [...sessions.values(), ...missing.map(unknownSessionFacts)]
        .map((facts) => this.#view(facts, withIds))
        .sort((a, b) => rankOf(a) - rankOf(b) || (a.alias < b.alias ? -1 : 1));
    const views: Partial<Record<'ids' | 'aliases', SessionView[]>> = {};
    return {
      readAtMs,
      hasSource: snapshot.sources.length > 0,
      count: sessions.size + missing.length,
      pauseMs: snapshot.pauseMs,
      list(withIds) {
        const key = withIds ? 'ids' : 'aliases';
        views[key] ??= viewsOf(withIds);
        const past = endedSessions(ended, withIds);
        return {
          readAtMs,
          sessions: views[key],
          timeoutsCount,
          blind: [...blind],
          sources: [...snapshot.sources],
          limits: [...limits],
          ...(past === null ? {} : { ended: past }),
          ...(owners === null ? {} : { owners: owners.search }),
        };
      },
      find: (body) => this.#find(sessions, body),
    };
  }

  /**
   * Returns what is deleted when a session ends, and who is notified.
   * @throws NO_SUCH_SESSION
   */
  async blast(alias: string, withIds: boolean): Promise<BlastRadius> {
    const { aliases, sources } = this.#options;
    const snapshot = await sources.read(true);
    const { index, blind } = snapshot;
    const owners = lacksEphemerals(snapshot) ? await this.#options.owners.read() : null;
    const sessions = owners === null ? snapshot.sessions : withOwners(snapshot.sessions, owners);
    for (const id of sessions.keys()) aliases.of(id);
    const facts = sessions.get(aliases.idOf(alias) ?? -1n);
    if (facts === undefined) throw apiError('NO_SUCH_SESSION');
    const notified = new Set<bigint>();
    const possible = new Set<bigint>();
    const vanishing = (facts.ephemerals ?? []).map((path) => {
      const ids = index?.notifiedOfEnd(path) ?? new Set();
      // The ended session itself cannot be notified.
      ids.delete(facts.id);
      for (const id of ids) notified.add(id);
      for (const id of index?.possiblyWatching(path) ?? []) possible.add(id);
      return { path, ids };
    });
    return {
      session: this.#view(facts, withIds),
      vanishing: vanishing
        .slice(0, SESSION_PATHS_MAX)
        .map(({ path, ids }) => ({ path, watchedBy: [...ids].map((id) => aliases.of(id)) })),
      told: [...notified].map((id) => aliases.of(id)),
      possiblyTold: this.#others(possible, new Set([...notified, facts.id])),
      watches: [...(facts.watches ?? [])].sort(compareNames).slice(0, SESSION_PATHS_MAX),
      blind: [...blind],
      ...(owners === null ? {} : { owners: owners.search }),
    };
  }

  /**
   * Finds sessions without revealing their ids. Only a complete id matches: with prefix matching, a user without the
   * right to end sessions could discover an id digit by digit.
   */
  async #find(
    sessions: ReadonlyMap<bigint, MergedSession>,
    { id, path }: SessionSearch,
  ): Promise<SessionMatch[]> {
    const { aliases, ownIds, ownerOf } = this.#options;
    const found = new Map<bigint, string | null>();
    if (id !== undefined) {
      const wanted = BigInt(id);
      if (sessions.has(wanted) || ownIds().includes(wanted)) found.set(wanted, null);
    }
    if (path !== undefined) {
      const mergedSessions = [...sessions.values()].filter(({ ephemerals }) => ephemerals !== null);
      for (const { id: owner, ephemerals } of mergedSessions) {
        const holds = ephemerals?.find((each) => isWithin(each, path));
        if (holds !== undefined) found.set(owner, holds);
      }
      // If we have no list of ephemeral nodes for any session, fall back to the znode's `ephemeralOwner`.
      const owner = mergedSessions.length === 0 ? await ownerOf(path) : null;
      if (owner !== null && nodeKind(owner).kind === 'ephemeral') found.set(BigInt.asUintN(64, owner), path);
    }
    return [...found].map(([each, holds]) => [aliases.of(each), holds]);
  }

  /**
   * Ends a session by acting as its client and sending closeSession.
   * @throws NO_SUCH_SESSION, NOT_OUR_SESSION, and the errors of the write guard
   */
  async close(alias: string, author: Author): Promise<CloseSessionResult> {
    const { aliases, sources, safeMode, audit, connection, closeSession } = this.#options;
    if (closeSession === undefined) throw apiError('NOT_OUR_SESSION');
    const { sessions } = await sources.read(false);
    for (const id of sessions.keys()) aliases.of(id);
    const facts = sessions.get(aliases.idOf(alias) ?? -1n);
    if (facts === undefined) throw apiError('NO_SUCH_SESSION');
    safeMode.permit(null, author.guard, author);
    const members = sources.fourLetter.members;
    const member = members.find(({ id }) => id === facts.connection?.member) ?? members[0];
    if (member === undefined) throw apiError('NO_SUCH_MEMBER');
    const { who, from, guard = {} } = author;
    const { reason, ticket } = guard;
    const why = { ...(reason === undefined ? {} : { reason }), ...(ticket === undefined ? {} : { ticket }) };
    const entry = {
      who,
      from,
      connection: connection(),
      ...why,
      op: 'closeSession' as const,
      members: [member.id],
      forMs: null,
      about: alias,
    };
    const record = await audit.beginControl(entry);
    let wasThere: boolean;
    try {
      wasThere = await closeSession(member.port, facts.id);
    } catch {
      await audit.end([[record, 'UNKNOWN_OUTCOME']]);
      throw apiError('UNKNOWN_OUTCOME');
    }
    await audit.end([[record, wasThere ? 'ok' : 'NO_SUCH_SESSION']]);
    if (!wasThere) throw apiError('NO_SUCH_SESSION');
    return { alias, vanished: facts.ephemerals?.length ?? null };
  }

  async watches({ rows, path }: WatchQuery): Promise<WatchList> {
    const { sources, aliases, wallMs } = this.#options;
    const wchs = await sources.fourLetter.askAll({ word: 'wchs', text: parseWchs, json: watchSumsIn });
    const sums = wchs.replies.map(({ list }) => list).filter((each) => each !== null);
    const totals = sums.length === 0 ? null : sums.reduce(sum);
    const list: WatchList = {
      readAtMs: wallMs(),
      totals,
      byPath: [],
      bySession: [],
      more: false,
      blind: wchs.blind,
    };
    if (rows === undefined && path === undefined) return list;
    const { bySession, blind } = await sources.watches();
    const wanted = [...(bySession ?? [])].map(([id, paths]): [string, string[]] => [
      aliases.of(id),
      paths.filter((each) => path === undefined || each === path),
    ]);
    return { ...list, ...listWatches(new Map(wanted), rows ?? 'path'), blind: [...wchs.blind, ...blind] };
  }

  /** Returns the owner of a znode, and the sessions that watch it. */
  async ofZnode(path: string): Promise<ZnodeSessions> {
    const { sources, aliases, ownerOf } = this.#options;
    const [owner, { index, blind }] = await Promise.all([ownerOf(path), sources.firing()]);
    const watchers = index === null ? null : [...index.watching(path)];
    const isOwned = owner !== null && nodeKind(owner).kind === 'ephemeral';
    return {
      path,
      owner: isOwned ? aliases.of(owner) : null,
      watchedBy: watchers?.map((id) => aliases.of(id)) ?? null,
      ...(index !== null && {
        possiblyWatchedBy: this.#others(index.possiblyWatching(path), index.watching(path)),
        toldOfData: this.#others(index.notifiedOfData(path)),
      }),
      blind,
    };
  }

  /** Returns the aliases of sessions, without those in `except` and those with which the dashboard observes. */
  #others(ids: ReadonlySet<bigint>, except: ReadonlySet<bigint> = new Set()): string[] {
    const { sources, aliases } = this.#options;
    const observing = sources.observing();
    return [...ids].filter((id) => !except.has(id) && !observing.has(id)).map((id) => aliases.of(id));
  }

  #view(facts: MergedSession, withIds: boolean): SessionView {
    const { id, connection, timeoutMs, expiresMs, ephemerals, watches } = facts;
    const [holds] = ephemerals ?? [];
    const view: SessionView = {
      alias: this.#options.aliases.of(id),
      id: withIds ? hex64(id) : null,
      own: this.#options.isOwn(BigInt.asUintN(64, id)),
      member: connection?.member ?? null,
      address: connection?.address ?? null,
      timeoutMs,
      establishedMs: connection?.establishedMs ?? null,
      lastSeenMs: expiresMs === null || timeoutMs === null ? null : expiresMs - timeoutMs,
      expiresMs,
      lastOp: connection?.lastOp ?? null,
      received: connection?.received ?? null,
      sent: connection?.sent ?? null,
      ephemeralCount: ephemerals?.length ?? null,
      ...(holds === undefined ? {} : { holds }),
      watchCount: watches?.length ?? null,
    };
    if (facts.lastAddress !== undefined) view.lastAddress = facts.lastAddress;
    if (facts.isDisconnected && holds !== undefined && !view.own) view.isDisconnected = true;
    return view;
  }
}

/** Sorts disconnected owners first, then the oldest connections. */
function rankOf({ isDisconnected, establishedMs }: SessionView): number {
  return isDisconnected ? -1 : (establishedMs ?? 0);
}

/** Whether a member blocks `dump`, and no other data source has listed the ephemeral nodes. */
function lacksEphemerals({ blind, sessions }: SessionsSnapshot): boolean {
  const isBlocked = blind.some(({ word, line }) => word === 'dump' && line !== null);
  return isBlocked && sessions.values().every(({ ephemerals }) => ephemerals === null);
}

type Totals = NonNullable<WatchList['totals']>;

function sum(a: Totals, b: Totals): Totals {
  return { sessions: a.sessions + b.sessions, paths: a.paths + b.paths, watches: a.watches + b.watches };
}
