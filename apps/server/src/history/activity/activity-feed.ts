import {
  ACTIVITY_PAGE,
  type ActivityEntry,
  type ActivityKind,
  type ActivityPage,
  type ActivityQuery,
} from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { type ActivitySources, isWatchedIn, NO_MASKS, zxidMarksOf } from './activity-sources.ts';
import { applicationEntries } from './application-entries.ts';
import { mayInclude } from './count-changes.ts';
import { countFolds } from './count-folds.ts';
import { entryView } from './entry-view.ts';
import { type FeedRequest, tappedChanges, watchedChanges } from './feed-changes.ts';
import { FeedSearch, searchableOf } from './feed-search.ts';
import { withFirstDeletes } from './first-deletes.ts';
import { loggedFrom, type UnwatchedPeriod } from './gaps.ts';
import { type ChangeLine, groupChanges } from './group-changes.ts';
import { groupEntry } from './group-entry.ts';
import { joinRepeats } from './join-entries.ts';
import type { ListItem, TimedEntry } from './list-parts.ts';
import { listedEvents } from './listed-events.ts';
import { filtersOf } from './row-filter.ts';
import { SAME_MS } from './seen-entries.ts';
import { effectsOf, type Removal, removalRows, sessionEndEntry } from './session-end-entries.ts';

/** A row of the feed. Its entry is built only if the row is among the newest. */
interface Row {
  readonly atMs: number;
  readonly kinds: readonly ActivityKind[];
  readonly build: () => ListItem | Extract<ActivityEntry, { kind: 'sessionEnd' }>;
}

/** Answers a query with `grouped`. It counts first, then groups, and truncates last. */
export async function readFeed(sources: ActivitySources, query: ActivityQuery): Promise<ActivityPage> {
  const { index, log, clients, replica } = sources;
  const [fromMs, toMs] = [Number(query.from), Number(query.to)];
  const filters = filtersOf(query);
  const search = new FeedSearch(query, sources);
  const actions = await sources.actions.between(fromMs, toMs);
  const request = { fromMs, toMs, query, filters, search, actions };
  const isTapped = replica() !== null;
  const isWatched = isWatchedIn(sources, fromMs, toMs);
  // The tap has the same changes as the watch, with their authors.
  const untappedMs = isTapped ? Math.min(toMs, (index.fromMs ?? 0) - 1) : toMs;
  const watched = watchedChanges(sources, { ...request, toMs: untappedMs });
  const { events, applications, everyApplication } = loggedEntries(sources, request, isTapped);
  const isJob = ({ told }: TimedEntry): boolean => isTapped && told.kind === 'event' && told.job !== null;
  const tapped = isTapped ? await tappedChanges(sources, request, events.filter(isJob)) : null;
  const notices = watched.notices.filter(
    ({ told }) => told.kind === 'gap' || search.isOfClient(searchableOf(told)),
  );

  const removals = [...watched.removals, ...(tapped?.removals ?? [])];
  const effects = effectsOf(removals, [...everyApplication, ...watched.notices], (id) =>
    sources.aliases.of(id),
  );
  const searchable = (removal: Removal) => ({
    session: removal.session,
    texts: [
      ...removal.paths,
      ...(effects.get(removal) ?? []).flatMap(({ told }) => searchableOf(told).texts),
    ],
  });
  const matching = removals.filter(
    (each) => each.isMatch && each.atMs >= fromMs && each.atMs <= toMs && search.isOfClient(searchable(each)),
  );
  const ends = removalRows(matching.filter((removal) => search.hasText(searchable(removal))));
  const effectsIn = ([first, second]: readonly Removal[]) => (first && !second && effects.get(first)) || [];
  const inEnds = new Set<unknown>(
    ends.flatMap((row) => [...effectsIn(row), ...row.flatMap(({ lines }) => lines)]),
  );
  const ended = new Set(removals.flatMap(({ session, how }) => (how === null ? [] : session)));
  const isInEnd = (item: ListItem): boolean =>
    item.kind === 'write' && item.op === 'closeSession' && ended.has(item.session);

  const isPlain = Object.values(filters).every((filter) => filter === undefined) && query.text === undefined;
  const isShown = (item: ListItem): boolean => {
    if (item.kind === 'gap' || item.kind === 'unseen') return true;
    const isAudited = (item.kind === 'event' || item.kind === 'write') && item.who !== null;
    // Sessions that were closed normally are routine, unless the query asks for them.
    const isRoutine =
      isPlain && query.kind === undefined && item.kind === 'write' && item.reason === 'filter';
    return !(isAudited && query.others) && !isRoutine && !isInEnd(item) && search.hasText(searchableOf(item));
  };
  const lines = [...watched.lines, ...(tapped?.lines ?? [])].filter(
    (line) => !inEnds.has(line) && search.hasText(searchableOf(line.write ?? line)),
  );
  const timed = [...events.filter((each) => !isJob(each)), ...applications, ...notices];
  const isRepeated = query.kind === undefined ? repeatsLineIn(lines) : () => false;
  const items = (tapped?.items ?? []).filter(isShown);
  const keptFromMs =
    isTapped && untappedMs < fromMs
      ? index.fromMs
      : earliest(loggedFrom(log.events, true), isTapped ? index.fromMs : null);
  const droppedUntilMs = tapped?.droppedUntilMs ?? null;
  const nowMs = sources.wallMs?.() ?? null;
  const context = {
    fromMs: Math.max(fromMs, keptFromMs ?? 0, droppedUntilMs ?? 0),
    nowMs: nowMs !== null && nowMs <= toMs ? nowMs : null,
    gaps: [...notices.map(({ told }) => told), ...items].flatMap(gapOf),
    folded: [...watched.folded, ...(tapped?.folded ?? [])],
  };
  const isCounted = !isTapped && !isWatched && isPlain;
  const estimates = isCounted ? countFolds(zxidMarksOf(sources), [], fromMs, toMs) : [];
  const roleOf = (session: bigint) => clients.view(session).role?.role ?? null;
  const rows: Row[] = [
    ...timed.flatMap((each) =>
      inEnds.has(each) || isRepeated(each) || !isShown(each.told) ? [] : rowOf(each.told, kindOf(each)),
    ),
    ...[...(isPlain && query.kind === undefined ? joinRepeats(items, roleOf) : items), ...estimates].map(
      (item) => rowOf(item, item.kind === 'write' && item.op.endsWith('Session') ? 'sessions' : 'writes'),
    ),
    ...groupChanges(lines).map(
      (group): Row => ({ atMs: group.atMs, kinds: ['writes'], build: () => groupEntry(group, context) }),
    ),
    ...ends.map(
      (row): Row => ({
        atMs: (row.at(-1) as Removal).atMs,
        kinds: effectsIn(row).length > 0 ? ['sessions', 'writes', 'applications'] : ['sessions', 'writes'],
        build: () => sessionEndEntry(row, effectsIn(row), sources),
      }),
    ),
  ];
  const wanted: readonly (ActivityKind | undefined)[] =
    query.kind === 'members' ? ['members', 'elections'] : [query.kind];
  const listed = rows
    .filter(({ kinds }) => query.kind === undefined || kinds.some((kind) => wanted.includes(kind)))
    .filter(({ atMs }) => atMs > (droppedUntilMs ?? Number.NEGATIVE_INFINITY))
    .sort((a, b) => a.atMs - b.atMs);
  const entries: ActivityEntry[] = [];
  for (const item of listed.slice(-ACTIVITY_PAGE).map((row) => row.build())) {
    if (item.kind === 'sessionEnd') entries.push(item);
    else for (const each of await withFirstDeletes(index, [item])) entries.push(entryView(each, clients));
  }

  const counts = { writes: 0, sessions: 0, members: 0, elections: 0, alerts: 0, applications: 0 };
  for (const each of new Set([...timed, ...matching.flatMap((removal) => effects.get(removal) ?? [])])) {
    const kind = kindOf(each);
    if (kind !== null && kind !== 'writes' && !isInEnd(each.told))
      counts[kind] += each.told.kind === 'application' ? 1 + each.told.more : 1;
  }
  const watchedEnds = removalRows(matching.filter(({ zxid }) => zxid === null)).flat();
  counts.sessions += (tapped?.sessions ?? 0) + watchedEnds.length;
  const own = ownWrites(sources, { ...request, toMs: untappedMs });
  const estimated = estimates.reduce((sum, item) => sum + (item.kind === 'fold' ? item.writes : 0), 0);
  counts.writes = Math.max(estimated, watched.count + own.count + (tapped?.count ?? 0));
  const isPartial = own.isPartial || (!isTapped && !isWatched) || tapped?.accuracy === 'atLeast';
  const { path } = filters;
  const unnamed =
    path === undefined
      ? context.folded.filter((line) => !search.hasText(searchableOf(line)))
      : watched.folded.filter((line) => mayInclude(line, path));
  return {
    fromMs,
    toMs,
    keptFromMs,
    writesBy: isTapped ? 'tap' : isWatched ? 'watch' : 'count',
    counts,
    accuracy: {
      writes: isCounted ? 'about' : isPartial ? 'atLeast' : watched.accuracy,
      // Polling misses short sessions.
      sessions: tapped?.accuracy ?? 'atLeast',
    },
    unnamed: unnamed.reduce((sum, { count }) => sum + count, 0),
    entries,
    more: droppedUntilMs !== null || listed.length > ACTIVITY_PAGE,
  };
}

/** Returns the matching entries of the event log and the audit log, and the changes of applications before any filter. */
function loggedEntries(sources: ActivitySources, request: FeedRequest, isTapped: boolean) {
  const { log, aliases, clients, masks = NO_MASKS } = sources;
  const { fromMs, toMs, filters, search } = request;
  const names = { aliasOf: (id: bigint) => aliases.of(id), addressOf: (id: bigint) => clients.addressOf(id) };
  const inRange = log.events.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
  const isOfClient = ({ told }: TimedEntry): boolean => search.isOfClient(searchableOf(told));
  const everyApplication = applicationEntries(inRange, { filters: {}, masks, ...names });
  const roots = new Map(
    inRange.flatMap((event) => (event.kind === 'application' ? [[event.application, event.root]] : [])),
  );
  const isInPath = ({ told }: TimedEntry): boolean =>
    told.kind === 'application' && isWithin(roots.get(told.application) ?? '/', filters.path ?? '/');
  const { path, who } = filters;
  return {
    events: listedEvents({ ...sources, ...request, ...names, isTapped, filters: { path, who } }).filter(
      isOfClient,
    ),
    applications:
      who === undefined ? everyApplication.filter((each) => isInPath(each) && isOfClient(each)) : [],
    everyApplication,
  };
}

/** Counts the writes that were made through Vivarium, which the lines of the watch leave out. */
function ownWrites({ actions: record }: ActivitySources, { actions, fromMs, toMs, filters }: FeedRequest) {
  const { path = '/', session, client, who } = filters;
  if (toMs < fromMs || (session ?? client) !== undefined) return { count: 0, isPartial: false };
  const writes = actions.filter(
    (action) =>
      action.kind === 'write' &&
      action.atMs >= fromMs &&
      action.atMs <= toMs &&
      isWithin(action.path ?? '/', path) &&
      (who === undefined || who === action.who),
  );
  return { count: writes.length, isPartial: record.isCutSince(fromMs) };
}

/** Returns null for an action that concerns neither znodes nor members, such as a backup or a sign-in. */
function kindOf({ about, action }: TimedEntry): ActivityKind | null {
  if (action === undefined || action.kind === 'write' || action.kind === 'job') return about;
  return action.members.length > 0 ? 'members' : null;
}

function rowOf(item: ListItem, kind: ActivityKind | null): Row {
  return {
    atMs: 'atMs' in item ? item.atMs : item.toMs,
    kinds: kind === null ? [] : [kind],
    build: () => item,
  };
}

function gapOf(item: ListItem): UnwatchedPeriod[] {
  if (item.kind === 'unseen') return [{ fromMs: item.fromMs, atMs: item.toMs }];
  return item.kind === 'gap' ? [item] : [];
}

/** Returns a test for a recipe's notice of a join or leave that one of `lines` reports too, with a more exact time. */
function repeatsLineIn(lines: readonly ChangeLine[]): (entry: TimedEntry) => boolean {
  const times = new Map<string, number[]>();
  for (const { op, path, atMs } of lines)
    times.set(`${op} ${path}`, [atMs, ...(times.get(`${op} ${path}`) ?? [])].slice(0, 20));
  return ({ told, atMs }) => {
    if (told.kind !== 'event' || (told.facts.what !== 'joined' && told.facts.what !== 'left')) return false;
    const { what, path, name } = told.facts;
    const key = `${what === 'joined' ? 'create' : 'delete'} ${path}/${name}`;
    return times.get(key)?.some((each) => Math.abs(each - atMs) <= SAME_MS) === true;
  };
}

function earliest(a: number | null, b: number | null): number | null {
  return a === null || b === null ? (a ?? b) : Math.min(a, b);
}
