import type { ReplicaReader, TxnIndex } from '@vivarium/observe';
import type { SessionCoverage } from '@vivarium/timeline';
import type { Masks } from '../../../../auth/access/masks.ts';
import type { EnsemblePast } from '../../../../source/ensemble/past/ensemble-past.ts';
import type { SessionAliases } from '../../../../storage/session-aliases.ts';
import type { UnwatchedPeriod } from '../../record/watch-changes.ts';
import { spansIn } from '../../store/client-records.ts';
import type { ClientRegistry } from '../../store/client-registry.ts';
import type { EventLog, JobAuthor, LoggedEvent, LoggedZnode } from '../../store/event-log.ts';
import type { PersonAction, PersonActions } from '../../store/person-actions.ts';
import type { ZxidMark } from './count-folds.ts';
import { gapEntries, gapsOf, wasWatched } from './gaps.ts';
import type { TimedEntry } from './list-parts.ts';
import type { FilterDeps } from './row-filter.ts';
import { seenEntries } from './seen-entries.ts';

export const NO_MASKS = { hadMask: () => false, masksBelow: () => false };

/** The records from which activity queries are answered. */
export interface ActivitySources {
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
  /** Returns the time up to which the index has read the transactions. Absent for opened files, which are read in full. */
  readonly tappedUntilMs?: () => number;
  /** Absent if no applications are followed. */
  readonly masks?: Pick<Masks, 'hadMask' | 'masksBelow'>;
  /** Returns the events that the log does not have: those that are not written yet, and those of an earlier format. */
  readonly unlogged?: () => readonly LoggedEvent[];
  /** Returns a number that changes whenever `unlogged` does. */
  readonly unloggedRevision?: () => number;
  /** Absent for opened files, which have no present. */
  readonly wallMs?: () => number;
  readonly past?: () => EnsemblePast;
  /** Returns the time since the watch was lost; null while there is one. */
  readonly openGap?: () => UnwatchedPeriod | null;
  /** Whether one watch covers the whole tree. */
  readonly watchesAll?: () => boolean;
  /** Whether the user who asks does not get the row of a job. Its writes are then listed as ordinary changes. */
  readonly isJobUnlisted?: ((job: JobAuthor) => boolean) | undefined;
}

export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
}

export function filterDepsOf({ aliases, clients, replica }: ActivitySources): FilterDeps {
  return { aliases, clients, maySee: (path) => replica()?.maySee(path) === true };
}

/** Whether a path that the watch has reported may be shown. Only the tap's copy of the tree has the ACLs. */
export function maySeeWatched({ replica }: ActivitySources, path: string): boolean {
  return replica()?.maySee(path) ?? true;
}

/** Whether a line of the watch is listed, instead of the row of the job that made its changes. */
export function isLineListed({ isJobUnlisted }: ActivitySources, { job }: LoggedZnode): boolean {
  return job === undefined || isJobUnlisted?.(job) === true;
}

/** Whether the log has what a watch on the whole tree saw in some part of a range. */
export function isWatchedIn(
  { log, watchesAll, openGap }: ActivitySources,
  fromMs: number,
  toMs: number,
): boolean {
  return watchesAll?.() === true && wasWatched(log.events, openGap?.() ?? null, fromMs, toMs);
}

export function overlaps(event: LoggedEvent, { fromMs, toMs }: TimeRange): boolean {
  return event.atMs >= fromMs && (event.kind === 'znode' ? event.firstAtMs : event.atMs) <= toMs;
}

/**
 * Returns the logged and unlogged events, without the changes that the tap has too. A line of the watch that runs past
 * the start of the tap does not say how many of its changes came before, so at most its first change is kept. `cut` has
 * the periods of those lines.
 */
export function eventsBesideTap({ log, unlogged, replica, index }: ActivitySources): {
  readonly stored: LoggedEvent[];
  readonly cut: UnwatchedPeriod[];
} {
  const all = [...log.events, ...(unlogged?.() ?? [])];
  const tapMs = replica() === null ? null : index.fromMs;
  const cut: UnwatchedPeriod[] = [];
  if (tapMs === null) return { stored: all, cut };
  const stored = all.flatMap((event): LoggedEvent | LoggedEvent[] => {
    if (event.kind !== 'znode' || event.firstAtMs >= tapMs || event.atMs < tapMs) return event;
    cut.push({ fromMs: event.firstAtMs, atMs: tapMs });
    const { created: _created, deleted: _deleted, ...line } = event;
    return line.op === null || line.owner !== undefined ? [] : { ...line, count: 1, atMs: line.firstAtMs };
  });
  return { stored, cut };
}

/** Returns the entries for the changes that the watch saw in a range, and for the times without a watch. */
export function watchedEntries(
  sources: ActivitySources,
  stored: readonly LoggedEvent[],
  actions: readonly PersonAction[],
  range: TimeRange & { readonly path: string | undefined },
): TimedEntry[] {
  const { masks = NO_MASKS, openGap } = sources;
  const { fromMs, toMs, path } = range;
  if (toMs < fromMs) return [];
  const events = stored.filter((event) => overlaps(event, range));
  const masksBelow = (below: string): boolean => masks.masksBelow(below);
  const maySee = (at: string): boolean => maySeeWatched(sources, at);
  return [
    ...seenEntries({
      events,
      actions,
      path,
      masksBelow,
      maySee,
      isListed: (line) => isLineListed(sources, line),
    }),
    ...gapEntries(gapsOf(stored, openGap?.()), fromMs, toMs),
  ];
}

/** Returns the time spans in which polling followed the ends of sessions, in the order of their ends. */
export function coverageOf({ log, unlogged }: ActivitySources): SessionCoverage[] {
  return spansIn([log.events, unlogged?.() ?? []].flatMap(spansIn));
}

export function zxidMarksOf({ log, newest }: ActivitySources): ZxidMark[] {
  const latest = newest();
  return [...log.events.filter((event) => event.kind === 'zxid'), ...(latest === null ? [] : [latest])];
}
