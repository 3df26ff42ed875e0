// Every open browser tab must stay up to date, even if it is slow or briefly disconnected. The hub numbers the changes
// of one ensemble and keeps the latest 5,000, so that each tab can read them at its own pace.
//
// - A change is one update for the browser, such as a created znode. `seq` is its sequence number.
// - A batch is a group of changes that are sent together, usually at most every 50 ms.
// - A reset is a message with the complete state. A tab gets one when the changes that it needs are no longer kept.
// - A subscriber is the WebSocket of one tab (a "page"). A follower is a listener inside the server, and has nothing to
//   do with ZooKeeper's followers.
//
// For example, a tab loses its connection at `seq` 120 and reconnects when the hub is at 130. It catches up from
// changes 121 to 130. If the hub had reached 6,000, or the server had restarted, the tab would get a reset.

import { randomBytes } from 'node:crypto';
import {
  BATCH_MS,
  type Change,
  EVENTS_KEPT,
  type EventView,
  type FollowedRecipe,
  type ResetMessage,
} from '@vivarium/contract';
import { ChangeBuffer } from './change-buffer.ts';
import { RingBuffer } from './ring.ts';
import type { ShownZnodes } from './shown-znodes.ts';

const RETAINED_CHANGES_MAX = 5_000;
/** Maximum number of events added to the event list per second; further ones are only counted. */
const EVENTS_PER_SECOND_MAX = 40;
/** Time to wait for all changes caused by one transaction, so that they are sent in one batch. */
const GATHER_MS = 4;
/** Shortest time between two batches that are sent early, ms. */
const EARLY_FLUSH_INTERVAL_MS = 250;
/** Maximum number of paths for which the result of `isSeen` (whether any page shows the path) is cached. */
const SEEN_MAX = 10_000;

/** An open socket of a page. */
export interface Subscriber {
  /** Sends the page any changes that are due. The hub calls it for each batch. */
  flush(): void;
  /** Whether a change at this path affects what the page shows. */
  sees(path: string): boolean;
  /** Name of the signed-in user; missing if the page was opened with a sign-in URL from the terminal. */
  readonly person?: string | undefined;
  readonly znodes?: ShownZnodes;
  /** Whether the page shows the summary of the tree's largest subtrees (`OutlineView`). Default: false. */
  seesOutline?(): boolean;
  /** Returns the recipes that the page shows. Default: none. */
  recipes?(): readonly FollowedRecipe[];
}

/** @param isRenewed whether pages get the complete state in place of this batch; see `StreamHub.renew` */
type Follower = (changes: readonly Change[], isRenewed: boolean) => void;

/** The parts of a page's complete state that the hub does not hold itself. */
export type PageState = Pick<
  ResetMessage,
  'ensemble' | 'txnBuckets' | 'jobs' | 'guard' | 'dataSources' | 'fileProblems' | 'health'
>;

/** Numbers the changes and broadcasts them to all connected pages. */
export class StreamHub {
  /** Id of this run of the server. Sequence numbers from another run are invalid here. */
  readonly stream = randomBytes(9).toString('base64url');
  readonly #wallMs: () => number;
  readonly #ring = new RingBuffer<Change>(RETAINED_CHANGES_MAX);
  readonly #pending = new ChangeBuffer();
  /** Cache for `isSeen`, cleared with each batch and when a page changes what it shows. */
  readonly #seen = new Map<string, boolean>();
  readonly #subscribers = new Set<Subscriber>();
  /** The changes that each follower has not received yet. */
  readonly #followers = new Map<Follower, Change[]>();
  readonly #counters = new Set<(change: Change, zxid: number | null) => void>();
  #onShown: (paths: readonly string[]) => void = () => {};
  readonly #events: EventView[] = [];
  #eventId = 0;
  #second = { startMs: 0, listed: 0, thinned: null as EventView | null };
  /**
   * The entry that counts the events over the rate limit. It can be updated in place until a page may have received it.
   */
  #unsentLine: EventView | null = null;
  #batch: ReturnType<typeof setTimeout> | undefined;
  #isRenewed = false;
  #renewedSeq = 0;
  #flushedAtMs = 0;
  #hurriedAtMs = 0;

  constructor(wallMs: () => number) {
    this.#wallMs = wallMs;
  }

  get seq(): number {
    this.#settle();
    return this.#ring.seq;
  }

  /** Number of connected pages. */
  get size(): number {
    return this.#subscribers.size;
  }

  /** Names of the people who have a page open. */
  get people(): string[] {
    return [...new Set([...this.#subscribers].flatMap(({ person }) => person ?? []))];
  }

  get nowMs(): number {
    return this.#wallMs();
  }

  since(seq: number): readonly Change[] | null {
    const changes = this.retainedSince(seq);
    return seq < this.#renewedSeq ? null : changes;
  }

  /** Like `since`, but also across a `renew`. The changes may have values that are masked by now, so use only their paths. */
  retainedSince(seq: number): readonly Change[] | null {
    this.#settle();
    return this.#ring.since(seq);
  }

  add(subscriber: Subscriber): void {
    this.#subscribers.add(subscriber);
    this.viewChanged();
  }

  remove(subscriber: Subscriber): void {
    this.#subscribers.delete(subscriber);
    this.viewChanged();
  }

  /** Calls `listener` with each new batch. Unlike a page, it never misses a change. Returns a function that unsubscribes. */
  follow(listener: Follower): () => void {
    this.#settle();
    this.#followers.set(listener, []);
    return () => this.#followers.delete(listener);
  }

  /** Calls `listener` at once for each change. `follow` merges repeated writes to a znode, so it cannot count them. */
  followEach(listener: (change: Change, zxid: number | null) => void): () => void {
    this.#counters.add(listener);
    return () => this.#counters.delete(listener);
  }

  /** Whether any page shows this path. Nodes that no page shows are not read from the ensemble. */
  isSeen(path: string): boolean {
    const existing = this.#seen.get(path);
    if (existing !== undefined) return existing;
    let isSeen = false;
    for (const subscriber of this.#subscribers) isSeen ||= subscriber.sees(path);
    if (this.#seen.size >= SEEN_MAX) this.#seen.clear();
    this.#seen.set(path, isSeen);
    return isSeen;
  }

  /** Whether any page has this znode open. */
  isFocused(path: string): boolean {
    for (const { znodes } of this.#subscribers) if (znodes?.focus === path) return true;
    return false;
  }

  /** The znodes that each page shows. */
  get shown(): ShownZnodes[] {
    return [...this.#subscribers].flatMap(({ znodes }) => znodes ?? []);
  }

  /** Called when a page changes what it shows, with the znodes whose present state it needs. */
  viewChanged(added: readonly string[] = []): void {
    this.#seen.clear();
    this.#onShown(added);
  }

  /** Sets the function that publishes the present state of znodes that have come into view. */
  onShown(publish: (paths: readonly string[]) => void): void {
    this.#onShown = publish;
  }

  /** Sends the next batch at once, so that a value does not wait a whole interval behind the event that announced it. */
  sendNow(): void {
    if (this.#batch === undefined || performance.now() - this.#hurriedAtMs < EARLY_FLUSH_INTERVAL_MS) return;
    this.#hurriedAtMs = performance.now();
    this.#flush();
  }

  isOutlineSeen(): boolean {
    for (const subscriber of this.#subscribers) if (subscriber.seesOutline?.() === true) return true;
    return false;
  }

  /** Returns the recipes that the connected pages show. */
  followedRecipes(): FollowedRecipe[] {
    return [...this.#subscribers].flatMap((subscriber) => subscriber.recipes?.() ?? []);
  }

  /** @param zxid transaction that caused the change, if it is known; only `followEach` passes it on */
  publish(change: Change, zxid: number | null = null): void {
    for (const listener of this.#counters) listener(change, zxid);
    this.#pending.add(change);
    this.#schedule();
  }

  /** Makes every page receive the complete state again, in a reset message. Use it when everything has changed. */
  renew(): void {
    this.#settle();
    // The entry takes up a number, so that even a page that was up to date cannot resume.
    this.#renewedSeq = this.#ring.push({ kind: 'reread' });
    this.#isRenewed = true;
    this.#schedule();
  }

  /** Adds a line to the event list. If the same event repeats immediately, only its count increases. */
  addEvent(
    what: EventView['what'],
    about: Partial<Pick<EventView, 'path' | 'member' | 'reason' | 'mode' | 'sinceMs' | 'condition'>> = {},
  ): void {
    const atMs = this.#wallMs();
    const event = { atMs, what, path: null, member: null, ...about };
    const last = this.#events.at(-1);
    if (
      last?.what === what &&
      last.path === event.path &&
      last.member === event.member &&
      event.path !== null
    ) {
      this.#list({ ...event, id: last.id, count: last.count + 1 });
      return;
    }
    if (atMs - this.#second.startMs >= 1_000) this.#second = { startMs: atMs, listed: 0, thinned: null };
    this.#second.listed += 1;
    if (this.#second.listed > EVENTS_PER_SECOND_MAX && event.path !== null) {
      this.#thin(atMs);
      return;
    }
    this.#eventId += 1;
    this.#list({ ...event, id: this.#eventId, count: 1 });
  }

  /** Returns the complete state. It is sent to newly connected pages and to pages that missed too many changes. */
  reset<State extends Partial<PageState>>(state: State): Omit<ResetMessage, keyof PageState> & State {
    this.#settle();
    return {
      type: 'reset',
      stream: this.stream,
      seq: this.seq,
      nowMs: this.#wallMs(),
      events: [...this.#events],
      ...state,
    };
  }

  close(): void {
    clearTimeout(this.#batch);
  }

  /**
   * Schedules the next batch for `BATCH_MS` after the previous one. If that time has passed, waits only `GATHER_MS`, so
   * that an isolated change is sent almost at once.
   */
  #schedule(): void {
    if (this.#batch !== undefined) return;
    const waitedMs = performance.now() - this.#flushedAtMs;
    this.#batch = setTimeout(() => this.#flush(), Math.max(GATHER_MS, BATCH_MS - waitedMs));
  }

  #flush(): void {
    clearTimeout(this.#batch);
    this.#batch = undefined;
    this.#flushedAtMs = performance.now();
    this.#seen.clear();
    const isRenewed = this.#isRenewed;
    this.#isRenewed = false;
    for (const [follower, unread] of this.#followers) {
      this.#settle();
      follower(unread.splice(0), isRenewed);
    }
    for (const subscriber of this.#subscribers) subscriber.flush();
  }

  /** Moves the pending changes to the followers and to the ring buffer, which assigns their sequence numbers. */
  #settle(): void {
    this.#unsentLine = null;
    for (const change of this.#pending.drain()) {
      this.#ring.push(change);
      for (const unread of this.#followers.values()) unread.push(change);
    }
  }

  #thin(atMs: number): void {
    const past = this.#second.thinned;
    if (past !== null && past === this.#unsentLine) {
      past.count += 1;
      past.atMs = atMs;
      return;
    }
    if (past === null) this.#eventId += 1;
    const line: EventView = {
      id: past?.id ?? this.#eventId,
      atMs,
      what: 'eventsThinned',
      path: null,
      member: null,
      count: (past?.count ?? 0) + 1,
    };
    this.#second.thinned = line;
    this.#unsentLine = line;
    this.#list(line);
  }

  #list(event: EventView): void {
    if (this.#events.at(-1)?.id === event.id) this.#events.pop();
    else if (this.#events.length === EVENTS_KEPT) {
      // Evict znode events first, so that frequent writes do not displace events about members.
      const isRoutine = ({ path, what }: EventView) => path !== null || what === 'eventsThinned';
      this.#events.splice(Math.max(0, this.#events.findIndex(isRoutine)), 1);
    }
    this.#events.push(event);
    this.publish({ kind: 'event', event });
  }
}
