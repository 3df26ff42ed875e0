import { join } from 'node:path';
import type {
  AlertView,
  ApplicationEntry,
  EventLevel,
  LocalText,
  MissedElection,
  NoticeFacts,
  ZnodeEntry,
} from '@vivarium/contract';
import { nullIf } from '@vivarium/platform';
import {
  currentSessionEnds,
  DAY_MS,
  type EarlierRecords,
  type ExpiryCount,
  type Outage,
  type SessionCoverage,
  type SessionEnd,
  type StateChange,
} from '@vivarium/timeline';
import Type from 'typebox';
import { StoredFileError } from '../../../base/faults.ts';
import type { KnownClient } from '../../../features/applications/tracker/known-clients.ts';
import type { EnsembleAt } from '../../../source/ensemble/past/ensemble-at.ts';
import { currentSpans } from '../../../source/ensemble/past/outage-period.ts';
import type { OwnedZnodes } from '../../../source/sessions/ended-owners.ts';
import type { ListedOwner } from '../../../source/sessions/session-ends.ts';
import { JsonLines } from '../../../storage/files/json-lines.ts';
import { upgradeEvent } from '../../../storage/upgrade/events.ts';
import { upgradeOutages } from '../../../storage/upgrade/outages.ts';
import { type CountedNotice, NoticeList } from '../../notices/notice-list.ts';
import {
  type ClientRecords,
  marksOfDroppedClients,
  recipeEventsOfOutages,
  spansIn,
} from './client-records.ts';
import { CompressedList } from './compressed-list.ts';

export const AGE_MAX_MS = 30 * DAY_MS;
const MIB = 1024 * 1024;
const BYTES_MAX = 12 * MIB;
/** Time for which new lines are buffered before they are written to the file, ms. */
const WRITE_MS = 500;
/** Time after which a failed write is repeated, ms. */
const RETRY_MS = 2_000;
/** Number of lines of each share that wait for space on the disk. */
const UNWRITTEN_MAX = 5_000;
/** Kinds of lines that `markOfDropped` writes anew. */
const MARKS = ['dropped', 'clientsDropped'];

/** A change of an application. Earlier releases skip such a line, as they do any unknown `kind`. */
export interface LoggedChange
  extends Pick<ApplicationEntry, 'kind' | 'application' | 'name' | 'what' | 'how' | 'more'> {
  readonly root: string;
  readonly text: LocalText;
  /** Set if a name in `text` was read from the value at `path`, or with `isBelow` from one in its subtree. */
  readonly masked?: { readonly text: LocalText; readonly path: string; readonly isBelow: boolean };
  readonly session: string | null;
  readonly zookeeper: EnsembleAt;
}

export interface JobAuthor {
  readonly id: string;
  readonly who: string;
}

/** Changes of one znode, or below one, within a window of `SeenChanges`. */
export interface LoggedZnode extends Omit<ZnodeEntry, 'group'> {
  readonly level: EventLevel;
  /** With `isBelow`: how many of the changes were creates and deletes. Earlier releases did not store that. */
  readonly created?: number;
  readonly deleted?: number;
  /** With `isBelow`: whether all changes were at or below sequential children of `path`. */
  readonly isSequential?: boolean;
  /** The session that owned a deleted ephemeral znode. */
  readonly owner?: string;
  /** Set for the writes of a job. Only users who do not get the job's own row see these lines. */
  readonly job?: JobAuthor;
}

export type LoggedFacts =
  | LoggedChange
  | LoggedZnode
  /** The watch on the tree began. There was none since `pausedMs`, which is null in the first run. */
  | { readonly kind: 'watching'; readonly pausedMs: number | null }
  /** The watch ended, and the log has all that it saw. */
  | { readonly kind: 'stopped' }
  /** Watched changes up to this time have been dropped from the log. */
  | { readonly kind: 'dropped' }
  /** Records about clients up to this time have been dropped from the log. */
  | { readonly kind: 'clientsDropped'; readonly of: ClientRecords }
  /** A revision of an outage record, at the time at which it was made. Read the latest ones from `outages`. */
  | { readonly kind: 'outage'; readonly outage: Outage }
  /** An event of the ensemble other than an outage. That of an election is logged again when its record is corrected. */
  | {
      readonly kind: 'notice';
      readonly facts: NoticeFacts;
      /** The ID of the election's record. */
      readonly failover?: number;
      /** In a correction: the time of the first line about that election. */
      readonly firstLoggedMs?: number;
    }
  /** A change of a recipe, a deleted subtree, or an action of a user, for which lists use the audit record. */
  | ({ readonly kind: 'highlight' } & Omit<CountedNotice, 'atMs'>)
  /** The first leader seen in an epoch. Logged even if the election itself was not observed. */
  | { readonly kind: 'leader'; readonly name: string; readonly epoch: number }
  /** A change from the observer's list, at its own time. A later line with that time corrects it. */
  | ({ readonly kind: 'state'; readonly name: string } & Pick<StateChange, 'state' | 'reason' | 'mode'>)
  /** Vivarium stopped, so the member states that were logged earlier are unknown after this time. */
  | { readonly kind: 'statesEnd' }
  | { readonly kind: 'alert'; readonly alert: AlertView }
  /**
   * A fact about a session: its client's address, its client's role (such as "broker 3" in Kafka), or that the session
   * belongs to the dashboard itself (`own`).
   */
  | {
      readonly kind: 'client';
      readonly session: string;
      readonly address?: string;
      readonly role?: KnownClient;
      readonly own?: true;
    }
  | ({ readonly kind: 'ownedZnodes' } & OwnedZnodes)
  /** The owners of ephemeral znodes when a run stopped. The next run follows it with an empty list. */
  | { readonly kind: 'listedOwners'; readonly owners: readonly ListedOwner[] }
  /** A revision of a record of sessions that ended together. */
  | ({ readonly kind: 'sessionEnd' } & SessionEnd)
  | ({ readonly kind: 'expiries' } & ExpiryCount)
  /** A later line with the same `sinceMs` extends this one. */
  | ({ readonly kind: 'coverage' } & SessionCoverage)
  /** A periodic sample of the newest zxid. Recorded only while the transaction feed (observer tap) is off. */
  | { readonly kind: 'zxid'; readonly zxid: number };

export type LoggedEvent = LoggedFacts & { readonly atMs: number };
type StoredEvent = LoggedEvent & Parameters<typeof upgradeOutages>[0][number];
const schema = Type.Unsafe<LoggedEvent>(Type.Object({ atMs: Type.Number(), kind: Type.String() }));

/** Stores the events of one ensemble as JSON lines. When the file reaches its size limit, old lines are dropped. */
export class EventLog {
  /** Time of the last event of earlier runs; null if there is none. */
  readonly lastStoredMs: number | null;
  /** Rises whenever events are dropped, which shifts the positions in `events`. */
  compactions = 0;
  /** The elections that have no record, for readers that must not unpack `events`. */
  missedElections: readonly MissedElection[];
  /** The times in which sessions were followed, for the same readers. The array is replaced when it changes. */
  coverage: readonly SessionCoverage[];
  readonly #file: JsonLines<typeof schema>;
  readonly #wallMs: () => number;
  /** A busy tree adds 300 events a minute for hours, and only pages read them. */
  #events: CompressedList<LoggedEvent>;
  /** Size of `#events` as lines. It has its own count, because the file does not grow while writes fail. */
  #bytes: number;
  #outages: Map<string, Outage>;
  #pending: LoggedEvent[] = [];
  /** The lines that a failed write has left: the records of incidents, and a mark for the changes that are lost. */
  #unwritten: LoggedEvent[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #writing: Promise<void> = Promise.resolve();

  private constructor(file: JsonLines<typeof schema>, stored: readonly LoggedEvent[], wallMs: () => number) {
    this.#file = file;
    this.#wallMs = wallMs;
    const events = this.#recent(upgradeOutages(stored as StoredEvent[]));
    this.#events = new CompressedList(events, wallMs);
    this.#outages = latestRevisions(events);
    this.missedElections = events.flatMap(missedOf);
    this.coverage = spansIn(events);
    this.#bytes = file.bytes;
    this.lastStoredMs = stored.length === 0 ? null : stored.reduce(laterTimeOf, 0);
  }

  static async open(directory: string, wallMs: () => number): Promise<EventLog> {
    const file = new JsonLines(join(directory, 'events.jsonl'), {
      version: 3,
      schema,
      migrate: upgradeEvent,
      isRetried: true,
    });
    // The file itself reports to the pages that it cannot be read.
    return new EventLog(file, (await file.read().catch(nullIf(StoredFileError))) ?? [], wallMs);
  }

  /** All events that are kept, oldest first. */
  get events(): readonly LoggedEvent[] {
    return this.#events.all;
  }

  /** The latest revision of each outage by its ID, in the order in which they were recorded. */
  get outages(): ReadonlyMap<string, Outage> {
    return this.#outages;
  }

  /** Returns the outages, and the highest ID of an election that the log refers to. */
  earlierRecords(): EarlierRecords {
    const outages = [...this.#outages.values()];
    const ids = [
      ...outages.map(({ electionId }) => electionId ?? 0),
      ...this.events.flatMap((event) => ('failover' in event ? (event.failover ?? []) : [])),
    ];
    return { outages, lastFailoverId: ids.reduce((last, id) => Math.max(last, id), 0) };
  }

  add(facts: LoggedFacts, atMs = this.#wallMs()): void {
    const event = { atMs, ...facts };
    if (facts.kind === 'outage') this.#outages.set(facts.outage.id, facts.outage);
    for (const missed of missedOf(event)) this.missedElections = [...this.missedElections, missed];
    if (facts.kind === 'coverage') this.coverage = currentSpans([...this.coverage, facts]);
    this.#events.push(event);
    this.#pending.push(event);
    this.#timer ??= setTimeout(() => this.#write(), WRITE_MS);
  }

  /** Starts writing the buffered lines now, so that a crash does not lose them. */
  flush(): void {
    this.#write();
  }

  async close(): Promise<void> {
    await this.#writing;
    this.#write();
    await this.#writing;
    clearTimeout(this.#timer);
  }

  #write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const events = this.#pending.splice(0);
    if (events.length === 0 && this.#unwritten.length === 0) return;
    this.#bytes += bytesOf(events);
    if (this.#bytes > BYTES_MAX) {
      const { all } = this.#events;
      const retained = this.#recent(withinLimits(all));
      const lines = [...retained, ...markOfDropped(all, retained)];
      this.#events = new CompressedList(lines, this.#wallMs);
      this.#outages = latestRevisions(lines);
      this.coverage = spansIn(lines);
      this.#bytes = bytesOf(lines);
      this.compactions += 1;
    }
    // If a write fails, the file reports that.
    this.#writing = this.#writing
      .then(() => this.#append(events))
      .catch(() => {
        this.#timer ??= setTimeout(() => this.#write(), RETRY_MS).unref();
      });
  }

  async #append(events: readonly LoggedEvent[]): Promise<void> {
    const lines = [...this.#unwritten, ...events];
    const kept = newestOfEachShare(lines.filter(({ kind }) => kind !== 'znode' && !MARKS.includes(kind)));
    this.#unwritten = [...kept, ...markOfDropped(lines, kept)];
    await this.#file.append(lines);
    this.#unwritten = [];
    if (this.#file.bytes <= BYTES_MAX) return;
    await this.#file.compact((stored) => {
      const retained = withinLimits(stored);
      return [...retained, ...markOfDropped(stored, retained)];
    });
  }

  #recent(events: readonly LoggedEvent[]): LoggedEvent[] {
    const fromMs = this.#wallMs() - AGE_MAX_MS;
    return events.filter(({ atMs }) => atMs >= fromMs);
  }
}

/** Returns the election that an event reports, if it has no record. */
export function missedOf(event: LoggedEvent): MissedElection[] {
  if (event.kind !== 'notice' || event.facts?.what !== 'elected' || event.failover !== undefined) return [];
  const { name: leader, epoch, startBoundsMs: bounds } = event.facts;
  return epoch === null || bounds === undefined
    ? []
    : [{ leader, epoch, sinceMs: bounds.min, untilMs: bounds.max }];
}

/** Lines are not in the order of their times, and those from before the clock was set back have later ones. */
function laterTimeOf(lastMs: number, event: LoggedEvent): number {
  const isSetBack = event.kind === 'notice' && event.facts?.what === 'clockSetBack';
  return isSetBack ? event.atMs : Math.max(lastMs, event.atMs);
}

function latestRevisions(events: readonly LoggedEvent[]): Map<string, Outage> {
  const outages = new Map<string, Outage>();
  // A later release may have logged an outage in another form.
  for (const event of events)
    if (event.kind === 'outage' && event.outage?.start) outages.set(event.outage.id, event.outage);
  return outages;
}

function bytesOf(events: readonly LoggedEvent[]): number {
  return events.reduce((sum, event) => sum + Buffer.byteLength(JSON.stringify(event)) + 1, 0);
}

function newestOfEachShare(events: readonly LoggedEvent[]): LoggedEvent[] {
  const newest = new Set(
    [...Map.groupBy(events, shareOf).values()].flatMap((all) => all.slice(-UNWRITTEN_MAX)),
  );
  return events.filter((event) => newest.has(event));
}

/** Returns a `dropped` line for the newest line of the watch that is not kept, and such marks for the records about clients. */
function markOfDropped(events: readonly LoggedEvent[], retained: readonly LoggedEvent[]): LoggedEvent[] {
  const staying = new Set(retained);
  const lost = events.filter(
    (each) => ['znode', 'watching', 'dropped'].includes(each.kind) && !staying.has(each),
  );
  const marks = marksOfDroppedClients(events, staying, latestRevisions(events));
  if (lost.length === 0) return marks;
  return [...marks, { atMs: lost.reduce((last, { atMs }) => Math.max(last, atMs), 0), kind: 'dropped' }];
}

/**
 * Drops the oldest events. Client addresses, client roles (such as "broker 3"), changes of applications, events of
 * members, each level of changed znodes and all other events have separate size limits, so that a flood of one kind cannot push out the others.
 * Repeated highlights are folded into one line, except for the events of recipes around an outage.
 */
function withinLimits(events: readonly LoggedEvent[]): LoggedEvent[] {
  const left = {
    addresses: 2 * MIB,
    roles: MIB,
    changes: 1.5 * MIB,
    members: MIB / 2,
    outages: MIB / 2,
    states: MIB / 2,
    others: MIB / 2,
    expiries: MIB / 2,
    sessions: MIB,
    owners: MIB / 4,
    recipes: MIB / 4,
    important: MIB,
    notable: MIB,
    routine: MIB,
  };
  const currentEnds = new Set(currentSessionEnds(events.filter((event) => event.kind === 'sessionEnd')));
  const outages = latestRevisions(events);
  const spans = new Set(spansIn(events));
  const unfolded = recipeEventsOfOutages(events, outages);
  const newest = events.toReversed().filter((event) => {
    if (event.kind === 'outage' && outages.get(event.outage?.id) !== event.outage) return false;
    if ((event.kind === 'highlight' && !unfolded.has(event)) || MARKS.includes(event.kind)) return false;
    if (event.kind === 'listedOwners') return false;
    if (event.kind === 'coverage' && !spans.has(event)) return false;
    if (event.kind === 'sessionEnd' && !currentEnds.has(event)) return false;
    const share = unfolded.has(event) ? 'recipes' : shareOf(event);
    left[share] -= bytesOf([event]);
    return left[share] >= 0;
  });
  const lines = new NoticeList(
    events.filter((event) => event.kind === 'highlight').filter((event) => !unfolded.has(event)),
  ).all;
  const highlights = lines.map(({ id: _id, ...line }): LoggedEvent => ({ kind: 'highlight', ...line }));
  // A later `NoticeList` needs the highlights in the order of their times.
  const ordered = [...highlights, ...newest.filter((event) => unfolded.has(event))].sort(
    (a, b) => b.atMs - a.atMs,
  );
  return [...ordered, ...newest.filter((event) => !unfolded.has(event))].reverse();
}

function shareOf(
  event: LoggedEvent,
):
  | 'addresses'
  | 'roles'
  | 'changes'
  | 'members'
  | 'outages'
  | 'states'
  | 'others'
  | 'expiries'
  | 'sessions'
  | 'owners'
  | EventLevel {
  if (event.kind === 'znode')
    return event.level === 'important' || event.level === 'notable' ? event.level : 'routine';
  if (['notice', 'leader', 'watching', 'stopped'].includes(event.kind)) return 'members';
  if (event.kind === 'outage') return 'outages';
  if (event.kind === 'ownedZnodes') return 'owners';
  if (event.kind === 'state' || event.kind === 'statesEnd') return 'states';
  if (event.kind === 'expiries') return 'expiries';
  if (event.kind === 'zxid' || event.kind === 'coverage') return 'sessions';
  if (event.kind === 'sessionEnd') return event.how === 'expired' ? 'expiries' : 'sessions';
  if (event.kind === 'client') return event.role === undefined ? 'addresses' : 'roles';
  return event.kind === 'application' ? 'changes' : 'others';
}
