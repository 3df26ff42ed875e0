import {
  ACTIVITY_PAGE,
  type ActivityEntry,
  type ActivityKind,
  type ActivityPage,
  type ActivityQuery,
} from '@vivarium/contract';
import { clientExpiries } from '@vivarium/timeline';
import type { UnwatchedPeriod } from '../../record/watch-changes.ts';
import type { ActionScope, PersonAction } from '../../store/person-actions.ts';
import { sessionRecordsIn } from '../../store/session-end-store.ts';
import { type ActivitySources, coverageOf, eventsBesideTap } from '../events/activity-sources.ts';
import { type ChangeLine, groupChanges } from '../events/group-changes.ts';
import { groupEntry } from '../events/group-entry.ts';
import { joinRepeats } from '../events/join-entries.ts';
import { assignLeaderCounts } from '../events/leader-counts.ts';
import type { ListItem, TimedEntry } from '../events/list-parts.ts';
import type { Removal } from '../events/removals.ts';
import { filtersOf } from '../events/row-filter.ts';
import { SAME_MS } from '../events/seen-entries.ts';
import { isRoutine, sessionEndEntry } from '../events/session-end-entries.ts';
import { withFirstDeletes } from '../transactions/first-deletes.ts';
import { entryView } from './entry-view.ts';
import type { FeedRequest } from './feed-changes.ts';
import { type FeedContent, kindOf, readFeedContent } from './feed-content.ts';
import { FeedSearch, searchableOf } from './feed-search.ts';
import { feedTotals } from './feed-totals.ts';

/** With `othersThan`, a query leaves out the actions of that person. */
export type FeedQuery = ActivityQuery &
  ActionScope &
  Pick<ActivitySources, 'isJobUnlisted'> & { readonly othersThan?: string };

/** A row of the feed. Its entry is built only if the row is among the newest. */
interface Row {
  readonly atMs: number;
  readonly kinds: readonly ActivityKind[];
  /** Set for removals of ephemeral znodes. */
  readonly mayEndSessions?: boolean;
  readonly build: () => ListItem | Extract<ActivityEntry, { kind: 'sessionEnd' | 'expiries' }>;
}

/** Answers a query with `grouped`. It counts first, then groups, and truncates last. */
export async function readFeed(records: ActivitySources, query: FeedQuery): Promise<ActivityPage> {
  const { isJobUnlisted } = query;
  const sources = { ...records, isJobUnlisted };
  const [fromMs, toMs] = [Number(query.from), Number(query.to)];
  const actions = listedActions(sources, await sources.actions.between(fromMs, toMs, query));
  const search = new FeedSearch(query, sources);
  const request = { fromMs, toMs, query, filters: filtersOf(query), search, actions };
  const content = await readFeedContent(sources, request);
  const { tapped, isWatched, keptFromMs } = content;
  const droppedUntilMs = tapped?.droppedUntilMs ?? null;
  const wanted: readonly (ActivityKind | undefined)[] =
    query.kind === 'members' ? ['members', 'elections'] : [query.kind];
  const rows = rowsOf(sources, request, content)
    .filter(({ kinds }) => query.kind === undefined || kinds.some((kind) => wanted.includes(kind)))
    .filter(({ atMs }) => atMs > (droppedUntilMs ?? Number.NEGATIVE_INFINITY))
    .sort((a, b) => a.atMs - b.atMs);
  const entries = await entriesOf(sources, rows.slice(-ACTIVITY_PAGE));
  return {
    fromMs,
    toMs,
    keptFromMs,
    writesBy: tapped !== null ? 'tap' : isWatched ? 'watch' : 'count',
    ...feedTotals(sources, request, content),
    entries,
    more: droppedUntilMs !== null || rows.length > ACTIVITY_PAGE,
  };
}

export interface ClientRows {
  /** The times of the transactions that the tap has missed. */
  readonly unseen: readonly UnwatchedPeriod[];
  /** Whether the oldest transactions were left out. */
  readonly isCut: boolean;
  /** Builds one entry at a time, oldest first. `withRemovals` adds the removals that no session's end is known for. */
  entries(withRemovals: boolean): AsyncIterable<ActivityEntry>;
}

/** Selects the rows about sessions, recipes and applications in a time range. */
export async function readClientRows(
  sources: ActivitySources,
  fromMs: number,
  toMs: number,
): Promise<ClientRows> {
  const query = { from: String(fromMs), to: String(toMs), kind: 'sessions' } as const;
  const request = { fromMs, toMs, query, filters: {}, search: new FeedSearch({}, sources), actions: [] };
  const content = await readFeedContent(sources, request);
  const timed = [...content.timed, ...content.handovers];
  const rows = rowsOf(sources, request, { ...content, timed }).sort((a, b) => a.atMs - b.atMs);
  return {
    unseen: (content.tapped?.items ?? []).flatMap(gapOf),
    isCut: content.tapped?.droppedUntilMs != null,
    async *entries(withRemovals) {
      for (const row of rows)
        if (
          row.kinds.includes('sessions') ||
          row.kinds.includes('applications') ||
          (withRemovals && row.mayEndSessions)
        )
          yield* await entriesOf(sources, [row]);
    },
  };
}

async function entriesOf(
  { index, clients }: ActivitySources,
  rows: readonly Row[],
): Promise<ActivityEntry[]> {
  const entries: ActivityEntry[] = [];
  for (const item of rows.map((row) => row.build())) {
    if (item.kind === 'sessionEnd' || item.kind === 'expiries') entries.push(item);
    else for (const each of await withFirstDeletes(index, [item])) entries.push(entryView(each, clients));
  }
  return entries;
}

/**
 * Leaves out the jobs whose writes are listed as ordinary changes. A job keeps its row if nothing else shows it, as when
 * it changed ACLs, or ran without a watch.
 */
function listedActions(sources: ActivitySources, actions: readonly PersonAction[]): readonly PersonAction[] {
  const { isJobUnlisted, replica, index } = sources;
  if (isJobUnlisted === undefined) return actions;
  const { stored } = eventsBesideTap(sources);
  const watched = new Set(stored.flatMap((event) => (event.kind === 'znode' ? (event.job?.id ?? []) : [])));
  const tappedMs = (replica() === null ? null : index.fromMs) ?? Number.POSITIVE_INFINITY;
  return actions.filter(
    ({ job, who, atMs }) =>
      job === null || !isJobUnlisted({ id: job, who }) || (!watched.has(job) && atMs < tappedMs),
  );
}

function rowsOf(
  sources: ActivitySources,
  { fromMs, toMs, query, search }: FeedRequest & { readonly query: FeedQuery },
  { timed, ends, watched, tapped, estimates, isPlain, keptFromMs, untappedMs }: FeedContent,
): Row[] {
  const isUnfiltered = isPlain && query.kind === undefined;
  const isShown = (item: ListItem): boolean => {
    if (item.kind === 'gap' || item.kind === 'unseen') return true;
    const who = item.kind === 'event' || item.kind === 'write' ? item.who : null;
    const isInAudit = who !== null && (query.others === 'true' || who === query.othersThan);
    // Sessions that were closed normally are routine, unless the query asks for them.
    const isClose = isUnfiltered && item.kind === 'write' && item.reason === 'filter';
    if (isInAudit || isClose || ends.replaces(item)) return false;
    return search.hasText(searchableOf(item));
  };
  const lines = [...watched.lines, ...(tapped?.lines ?? [])].filter(
    (line) => !ends.parts.has(line) && search.hasText(searchableOf(line.write ?? line)),
  );
  const isRepeated = query.kind === undefined ? repeatsLineIn(lines) : () => false;
  const items = (tapped?.items ?? []).filter(isShown);
  const nowMs = sources.wallMs?.() ?? null;
  const context = {
    fromMs: Math.max(fromMs, keptFromMs ?? 0, tapped?.droppedUntilMs ?? 0),
    nowMs: nowMs !== null && nowMs <= toMs ? nowMs : null,
    gaps: [...[...timed.map(({ told }) => told), ...items].flatMap(gapOf), ...watched.cut],
    folded: [...watched.folded, ...(tapped?.folded ?? [])],
    removals: ends.rows.flatMap(({ removals }) => removals.filter(({ count }) => count > 0)),
  };
  const records = sessionRecordsIn(sources.log.events);
  // The tap has each expiry itself.
  const expiries = clientExpiries(records.expiries, records.ends).filter(
    (each) => each.atMs >= fromMs && each.fromMs <= toMs && (tapped === null || each.atMs <= untappedMs),
  );
  const endRows = ends.rows.map(({ removals }) => removals);
  const readUntilMs = coverageOf(sources).at(-1)?.atMs ?? null;
  const evidence = {
    leaderCounts: assignLeaderCounts(endRows, ends.unlisted, expiries, readUntilMs),
    unowned: watched.lines.filter(({ owner, op, deleted }) => !owner && (op === 'delete' || deleted)),
    readUntilMs,
  };
  const roleOf = (session: bigint) => sources.clients.view(session).role?.role ?? null;
  return [
    ...timed.flatMap((each) =>
      ends.parts.has(each) || isRepeated(each) || !isShown(each.told) ? [] : rowOf(each.told, kindOf(each)),
    ),
    ...[...(isUnfiltered ? joinRepeats(items, roleOf) : items), ...estimates].map((item) =>
      rowOf(item, item.kind === 'write' && item.op.endsWith('Session') ? 'sessions' : 'writes'),
    ),
    ...groupChanges(lines).map(
      (group): Row => ({ atMs: group.atMs, kinds: ['writes'], build: () => groupEntry(group, context) }),
    ),
    ...ends.rows
      .filter(
        ({ removals }) => !isUnfiltered || !isRoutine(removals) || evidence.leaderCounts.byRow.has(removals),
      )
      .map(
        ({ removals, effects }): Row => ({
          atMs: (removals.at(-1) as Removal).atMs,
          kinds: kindsOfEnd(removals, effects, evidence.leaderCounts.byRow.has(removals)),
          mayEndSessions: true,
          build: () => sessionEndEntry(removals, effects, evidence, sources),
        }),
      ),
    ...(isPlain ? evidence.leaderCounts.entries : []).map(
      (entry): Row => ({ atMs: entry.atMs, kinds: ['sessions'], build: () => entry }),
    ),
  ];
}

function kindsOfEnd(
  removals: readonly Removal[],
  effects: readonly TimedEntry[],
  hasLeaderCount: boolean,
): ActivityKind[] {
  const kinds: ActivityKind[] = effects.length > 0 ? ['applications'] : [];
  if (hasLeaderCount || removals.some(({ how }) => how !== null)) kinds.push('sessions');
  if (removals.some(({ count }) => count > 0)) kinds.push('writes');
  return kinds;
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
