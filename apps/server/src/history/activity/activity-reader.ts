import {
  ACTIVITY_PAGE,
  type ActivityEntry,
  type ActivityKind,
  type ActivityPage,
  type ActivityQuery,
  type ActivityWrite,
  type ActivityWrites,
  type FoldGroups as FoldGroupsView,
  type FoldQuery,
  type LatestEvents,
  type LatestQuery,
  type WritesQuery,
} from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { INDEXED_OPS, type ReplicaReader, type TxnIndex, type TxnSegment } from '@vivarium/observe';
import type { Masks } from '../../auth/access/masks.ts';
import type { SessionAliases } from '../../storage/session-aliases.ts';
import { ActivityList } from './activity-list.ts';
import { applicationEntries } from './application-entries.ts';
import type { ClientRegistry } from './client-registry.ts';
import { countFolds, type ZxidMark } from './count-folds.ts';
import type { EventLog, LoggedEvent } from './event-log.ts';
import { withFirstDeletes } from './first-deletes.ts';
import { firstWrites } from './first-writes.ts';
import { FoldCounter } from './fold-groups.ts';
import { barsOf } from './fold-maker.ts';
import { droppedUntil, gapEntries, gapsOf, recordedFrom, type UnwatchedPeriod } from './gaps.ts';
import { joinEntries } from './join-entries.ts';
import { latestEvents } from './latest-events.ts';
import { type ListedWrite, type ListItem, listedWrite, type TimedEntry } from './list-parts.ts';
import { listedEvents } from './listed-events.ts';
import type { PersonAction, PersonActions } from './person-actions.ts';
import { type FilterDeps, type Filters, RowFilter } from './row-filter.ts';
import { WINDOW_MS } from './seen-changes.ts';
import { seenEntries } from './seen-entries.ts';

const BARS_MAX = 40;
const NO_MASKS = { isMasked: () => false, masksBelow: () => false };

export interface ActivityReaderDeps {
  readonly index: TxnIndex;
  readonly log: EventLog;
  readonly clients: ClientRegistry;
  readonly aliases: SessionAliases;
  readonly actions: PersonActions;
  readonly nameOf: (member: number) => string;
  /** Returns the newest zxid and the time at which it was seen; null if the zxid is unknown. */
  readonly newest: () => ZxidMark | null;
  /** Returns a reader for the local copy of the tree; null if the dashboard does not observe transactions. */
  readonly replica: () => Pick<ReplicaReader, 'maySee'> | null;
  /** Absent if no applications are followed. */
  readonly masks?: Pick<Masks, 'isMasked' | 'masksBelow'>;
  /** Returns the events that the log does not have: those that are not written yet, and those of an earlier format. */
  readonly unlogged?: () => readonly LoggedEvent[];
  /** Returns the time since the watch was lost; null while there is one. */
  readonly openGap?: () => UnwatchedPeriod | null;
  /** Whether one watch covers the whole tree. */
  readonly watchesAll?: () => boolean;
  /** Returns the number of applications that are still being watched after an election. */
  readonly watchedAfter?: (failover: number) => number | undefined;
}

/** Answers activity queries from the transaction index, the event log and the audit log. */
export class ActivityReader {
  readonly #deps: ActivityReaderDeps;
  readonly #filterPorts: FilterDeps;

  constructor(deps: ActivityReaderDeps) {
    this.#deps = deps;
    const { aliases, clients, replica } = deps;
    this.#filterPorts = { aliases, clients, maySee: (path) => replica()?.maySee(path) === true };
  }

  async page(query: ActivityQuery): Promise<ActivityPage> {
    const { index, log, clients, replica } = this.#deps;
    const [fromMs, toMs] = [Number(query.from), Number(query.to)];
    const { newest, application, failover } = query;
    const kind = application === undefined && failover === undefined ? query.kind : 'applications';
    const isNewest = newest === 'true';
    const isTapped = replica() !== null;
    const filters = this.#filtersOf(query);
    const actions = await this.#deps.actions.between(fromMs, toMs);
    const aliasOf = (id: bigint): string => this.#deps.aliases.of(id);
    const addressOf = (id: bigint): string | null => clients.addressOf(id);
    const request = { ...this.#deps, aliasOf, addressOf, actions, isTapped, fromMs, toMs, filters };
    const inRange = log.events.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
    const changes = applicationEntries(inRange, {
      ...query,
      filters,
      masks: this.#deps.masks ?? NO_MASKS,
      aliasOf,
      addressOf,
    });
    // An application has no other kinds of entries.
    const isOnlyChanges = application !== undefined || failover !== undefined;
    const wantsSeen = query.seen === 'true' && !isOnlyChanges;
    // The tap has the same changes, with their authors.
    const untappedMs = isTapped ? Math.min(toMs, (index.fromMs ?? 0) - 1) : toMs;
    const seen = wantsSeen ? this.#seen(fromMs, untappedMs, filters, actions) : [];
    const events = [...(isOnlyChanges ? [] : listedEvents(request)), ...changes, ...seen].sort(
      (a, b) => a.atMs - b.atMs,
    );
    const isWatched = wantsSeen && this.#isWatched(fromMs, toMs);
    const isListed = (about: ActivityKind): boolean => kind === undefined || kind === about;
    // Hide the entries of sessions that were closed normally, unless the query has a filter or a `kind`. These entries
    // are marked with `reason: 'filter'`.
    const isPlain = Object.values(filters).every((filter) => filter === undefined);
    const isQuiet = ({ told }: TimedEntry): boolean =>
      isPlain && kind === undefined && told.kind === 'write' && told.reason === 'filter';
    const countsOwn = query.countOwn === 'true' && !isTapped;
    const isOwn = ({ told }: TimedEntry): boolean =>
      countsOwn && told.kind === 'event' && told.facts.what === 'written';
    const listed = events.filter((event) => isListed(event.about) && !isQuiet(event) && !isOwn(event));
    const firsts = isOnlyChanges ? new Set<number>() : firstWrites(index, clients, fromMs, toMs);
    const most = ACTIVITY_PAGE;
    const list = new ActivityList(
      { ...filters, fromMs, toMs, kind, isNewest, most },
      { ...this.#filterPorts, events: listed, actions, firsts },
    );
    const isVisible = filters.path === undefined || this.#filterPorts.maySee(filters.path);
    if (isTapped && isVisible && !isOnlyChanges)
      await index.scan({ fromMs, toMs }, (rows, base) => {
        list.addRows(rows, base);
        return true;
      });
    const isCounted = !isTapped && !isWatched && isPlain && isListed('writes');
    const zxidMarks = log.events.flatMap((event) => (event.kind === 'zxid' ? [event] : []));
    const latest = this.#deps.newest();
    const reported = isCounted
      ? countFolds([...zxidMarks, ...(latest === null ? [] : [latest])], listed, fromMs, toMs)
      : isPlain
        ? joinEntries(list.end(), (session) => clients.view(session).role?.role ?? null)
        : list.end();
    const shown = await withFirstDeletes(index, isNewest ? reported.slice(-most) : reported.slice(0, most));
    const countOf = (about: ActivityKind): number =>
      events.reduce((sum, event) => sum + (event.about === about ? weightOf(event) : 0), 0);
    const counted = isCounted
      ? reported.reduce((sum, each) => sum + (each.kind === 'fold' ? each.writes : 0), 0)
      : 0;
    return {
      fromMs,
      toMs,
      keptFromMs: (isTapped ? index.fromMs : null) ?? this.#loggedFromMs(wantsSeen),
      writesBy: isTapped ? 'tap' : isWatched ? 'watch' : 'count',
      counts: {
        writes: isTapped ? list.writes : Math.max(counted, countOf('writes')),
        sessions: list.sessions + countOf('sessions'),
        members: countOf('members'),
        elections: countOf('elections'),
        alerts: countOf('alerts'),
        applications: countOf('applications'),
      },
      ...(failover === undefined ? {} : { election: this.#election(Number(failover), inRange) }),
      ...(countsOwn ? { ownChanges: events.filter(isOwn).length } : {}),
      entries: shown.map((each) => this.#entry(each)),
      more: list.isCut || reported.length > shown.length,
    };
  }

  /** Returns the newest entries of the event log and the audit log, without reading any transaction. */
  async latest(query: LatestQuery): Promise<LatestEvents> {
    const { log, clients, aliases, masks = NO_MASKS } = this.#deps;
    const [fromMs, toMs] = [Number(query.from ?? 0), Number(query.to ?? Number.MAX_SAFE_INTEGER)];
    const filters = this.#filtersOf(query);
    const actions = await this.#deps.actions.between(fromMs, toMs);
    const names = {
      aliasOf: (id: bigint) => aliases.of(id),
      addressOf: (id: bigint) => clients.addressOf(id),
    };
    const inRange = log.events.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
    const listed = listedEvents({ ...this.#deps, ...names, actions, isTapped: false, fromMs, toMs, filters });
    const isAudited = ({ told }: TimedEntry): boolean => told.kind === 'event' && told.who !== null;
    const events = [
      ...listed.filter((each) => query.others !== 'true' || !isAudited(each)),
      ...applicationEntries(inRange, { filters, masks, ...names }),
      ...this.#seen(fromMs, toMs, filters, actions),
    ];
    const { entries, more } = latestEvents(events, query.level);
    return { entries: entries.map((each) => this.#entry(each)), more, watchedFromMs: this.#watchedFromMs() };
  }

  #gaps(): UnwatchedPeriod[] {
    return gapsOf(this.#deps.log.events, this.#deps.openGap?.());
  }

  /** Whether the log has what a watch on the whole tree saw in some part of a range. */
  #isWatched(fromMs: number, toMs: number): boolean {
    const { log, watchesAll } = this.#deps;
    if (watchesAll?.() !== true || toMs < (recordedFrom(log.events) ?? Infinity)) return false;
    const untilMs = Math.min(toMs, this.#deps.openGap?.()?.atMs ?? toMs);
    return !this.#gaps().some((gap) => gap.fromMs <= fromMs && gap.atMs >= untilMs);
  }

  #watchedFromMs(): number | null {
    const fromMs = recordedFrom(this.#deps.log.events);
    if (fromMs === null || this.#deps.openGap?.()) return null;
    return Math.max(fromMs, this.#gaps().findLast((gap) => gap.atMs - gap.fromMs >= WINDOW_MS)?.atMs ?? 0);
  }

  #loggedFromMs(withSeen: boolean): number | null {
    const { events } = this.#deps.log;
    const firstMs = events[0]?.atMs ?? null;
    return withSeen && firstMs !== null ? Math.max(firstMs, droppedUntil(events) ?? 0) : firstMs;
  }

  /** A watch knows no authors, so filters by author find none of its changes. */
  #seen(fromMs: number, toMs: number, filters: Filters, actions: readonly PersonAction[]): TimedEntry[] {
    const { log, unlogged, masks = NO_MASKS } = this.#deps;
    const { path, session, client, who } = filters;
    if ((session ?? client ?? who) !== undefined || toMs < fromMs) return [];
    const events = [...log.events, ...(unlogged?.() ?? [])].filter(
      (each) => each.atMs >= fromMs && (each.kind === 'znode' ? each.firstAtMs : each.atMs) <= toMs,
    );
    const masksBelow = (below: string): boolean => masks.masksBelow(below);
    // Only the tap's copy of the tree has the ACLs.
    const replica = this.#deps.replica();
    const maySee = (at: string): boolean => replica?.maySee(at) ?? true;
    return [
      ...seenEntries({ events, actions, path, masksBelow, maySee }),
      ...gapEntries(this.#gaps(), fromMs, toMs),
    ];
  }

  /** Returns the writes of a `Fold` (a collapsed run of writes in the activity list), grouped by path and operation. */
  async groups({ from, to, ...query }: FoldQuery): Promise<FoldGroupsView> {
    const groups = new FoldCounter(this.#filtersOf(query), this.#filterPorts);
    await this.#scan(from, to, (rows, base) => groups.addRows(rows, base, Number(from), Number(to)));
    const found = groups.end();
    return {
      others: found.others,
      groups: found.groups.map(({ path, op, writes, clients }) => {
        const [only] = clients;
        const client = clients.size === 1 && only !== undefined ? this.#deps.clients.view(only) : null;
        return { path, op: op as ActivityWrite['op'], writes, clients: clients.size, client };
      }),
    };
  }

  /** Returns the matching writes one by one instead of in collapsed groups, oldest first. */
  async writes({ from, to, op, newest, joined, ...query }: WritesQuery): Promise<ActivityWrites> {
    const filters = { ...this.#filtersOf(query), hasJoined: joined === 'true' };
    let writes: ListedWrite[] = [];
    let more = false;
    await this.#scan(from, to, (rows, base) => {
      const filter = new RowFilter(rows, filters, this.#filterPorts);
      const end = Math.min(rows.rows - 1, Number(to) - base);
      for (let row = Math.max(0, Number(from) - base); row <= end && !(more && newest !== 'true'); row++) {
        const is = INDEXED_OPS[rows.ops[row] as number];
        if (is === 'unseen' || (op !== undefined && is !== op) || !filter.fits(row)) continue;
        const path = filter.pathOf(row);
        if (path === null && filters.path !== undefined) continue;
        writes.push(listedWrite(rows, row, base, path, 'filter', null));
        if (writes.length <= ACTIVITY_PAGE) continue;
        more = true;
        writes = newest === 'true' ? writes.slice(1) : writes.slice(0, ACTIVITY_PAGE);
      }
    });
    return { writes: writes.map((each) => this.#write(each)), more };
  }

  #election(id: number, events: readonly LoggedEvent[]): NonNullable<ActivityPage['election']> {
    for (const event of events)
      if (event.kind === 'electionWatched' && event.failover === id)
        return { state: 'complete', applications: event.applications };
    const applications = this.#deps.watchedAfter?.(id);
    return { state: applications === undefined ? 'unknown' : 'watching', applications: applications ?? 0 };
  }

  async #scan(from: string, to: string, visit: (rows: TxnSegment, base: number) => void): Promise<void> {
    if (this.#deps.replica() === null) return;
    const always = { fromMs: Number.NEGATIVE_INFINITY, toMs: Number.POSITIVE_INFINITY };
    await this.#deps.index.scan({ ...always, from: Number(from), to: Number(to) }, (rows, base) => {
      visit(rows, base);
      return true;
    });
  }

  #filtersOf({ path, session, client, who }: Filters): Filters {
    return { path: path === '/' ? undefined : path?.replace(/\/+$/, ''), session, client, who };
  }

  #entry(content: ListItem): ActivityEntry {
    switch (content.kind) {
      case 'write': {
        const { reason, more, lastAtMs } = content;
        return { kind: 'write', write: this.#write(content), reason, more, lastAtMs };
      }
      case 'fold': {
        const { fromMs, toMs, from, to, writes, clients, bars } = content;
        const rows = from < 0 ? null : { from: String(from), to: String(to) };
        return {
          kind: 'fold',
          fromMs,
          toMs,
          rows,
          writes,
          clients: clients.length,
          bars: barsOf(bars, BARS_MAX),
        };
      }
      default:
        return content;
    }
  }

  #write(write: ListedWrite): ActivityWrite {
    const { position, zxid, atMs, session, op, path, isUnasked, note, first, who, job } = write;
    const isRemoval = op === 'delete' || op === 'closeSession';
    return {
      position: String(position),
      zxid: hex64(zxid),
      atMs,
      op,
      path,
      unasked: isUnasked,
      removed: isRemoval ? note : 0,
      ...(first === undefined ? {} : { first }),
      version: op === 'setData' ? note : null,
      client: this.#deps.clients.view(session),
      who,
      job,
    };
  }
}

function weightOf({ told }: TimedEntry): number {
  return told.kind === 'znode' ? told.count : Number(told.kind !== 'gap');
}
