import {
  type ClientState,
  type ReadOptions,
  type WatchStream,
  type ZooKeeper,
  ZooKeeperError,
} from '@vivarium/client';
import { ErrorCode, indexAfterName, parentOf, type Stat, sortByName } from '@vivarium/jute';
import { type Clock, systemClock } from './clock.ts';
import { Gate } from './gate.ts';
import { type ChangeEvent, OneShotWatches } from './tree-one-shots.ts';
import { WatchWidener } from './tree-widening.ts';

/** Number of stats requested at the same time. */
export const STAT_CONCURRENCY = 16;
const MAX_WINDOW = 1_000;
/** Most znodes whose one-shot watches are remembered. A forgotten watch is only set once more. */
const WATCHED_MAX = 10_000;
/** Retry delay after a failed login. */
const LOGIN_AGAIN_MS = 10_000;
/** While narrowed, the ensemble's write rate is sampled at this interval, ms. */
const SAMPLE_MS = 5_000;
/** While narrowed, the listener is asked to reload at this interval, because most changes are not reported, ms. */
const RELOAD_MS = 30_000;

/** `fell-behind` begins a narrowed period, `narrowed` repeats during it, and `widened` ends it. */
type ResetCause = 'connected' | 'reconnected' | 'new-session' | 'fell-behind' | 'narrowed' | 'widened';

/** A change, in the order in which the server reported it. */
export type TreeChange =
  | {
      readonly type: 'created' | 'deleted' | 'data' | 'children';
      readonly path: string;
      /** Zxid of the change if the server reports it, else null. */
      readonly zxid: number | null;
    }
  /** Watch events may have been missed: the listener must reload every path that it shows. */
  | { readonly type: 'reset'; readonly cause: ResetCause }
  | { readonly type: 'state'; readonly state: ClientState };

export interface ListedChild {
  readonly name: string;
  /** Null if the child may not be read, or was deleted between `getChildren` and the request for its stat. */
  readonly stat: Stat | null;
}

export interface Listing {
  readonly path: string;
  readonly stat: Stat;
  /** Total number of children. `children` holds only the requested page, sorted by name. */
  readonly total: number;
  readonly offset: number;
  readonly children: readonly ListedChild[];
}

interface ListOptions {
  /** Begins after this name, which need not exist, instead of at `offset`. */
  readonly after?: string | undefined;
  readonly offset?: number;
  readonly limit?: number;
  readonly isDescending?: boolean;
}

export interface TreeObserverOptions {
  /**
   * Creates a client that is not connected yet, best with `dropWatchesWhenBehind`. Called again after a session is lost.
   */
  readonly open: () => ZooKeeper;
  readonly onChange: (change: TreeChange) => void;
  /**
   * After this long without a connection, the session is replaced by a new one. Default: 60 s. This is needed if a
   * server's data was wiped or restored: the server then silently refuses clients that have seen later zxids, so the
   * old session would never reconnect.
   */
  readonly freshAfterMs?: number;
  /** Whether to do without the recursive watch, as on a server that has none. */
  readonly isOneShot?: boolean | undefined;
  readonly clock?: Clock;
}

/**
 * Watches the tree for the dashboard: reports changed paths and lists pages of children with their stats. It keeps one
 * persistent recursive watch on the root. Servers before 3.6 have no such watches, and those of ClickHouse Keeper do not
 * name the changed znode, so there each listing sets one-shot watches. The observer also narrows to those while its
 * client cannot keep up with the recursive watch. It never loads the whole tree.
 *
 * The watch and the reads share one session. A second session could report a change before the first one can read it.
 */
export class TreeObserver {
  private readonly options: TreeObserverOptions;
  private readonly gate = new Gate(STAT_CONCURRENCY);
  private readonly clock: Clock;
  private readonly oneShots: OneShotWatches;
  /** The watches of `watchNode` and `watchChildren` that have not fired yet, by path. */
  private readonly watched = { data: new Set<string>(), children: new Set<string>() };
  private readonly widening = new WatchWidener();
  /** `reloadedAtMs` is null until the listener has learnt of the narrowing. */
  private narrowed: { reloadedAtMs: number | null; readonly stopSampling: () => void } | null = null;
  private client: ZooKeeper;
  private stream: WatchStream | null = null;
  private watchKind: 'unknown' | 'recursive' | 'one-shot' = 'unknown';
  private stopped = false;
  private freshTimer: NodeJS.Timeout | null = null;

  constructor(options: TreeObserverOptions) {
    this.options = options;
    this.clock = options.clock ?? systemClock;
    this.oneShots = new OneShotWatches(this.clock, (event) => {
      if (event.type !== 'childrenChanged') this.watched.data.delete(event.path);
      if (event.type !== 'dataChanged') this.watched.children.delete(event.path);
      // Watches that are left from a narrowed period repeat what the recursive watch reports.
      if (this.watchKind === 'one-shot') this.emitChange(event);
    });
    this.client = options.open();
  }

  /** Client of the current session; replaced after a session is lost. */
  get session(): ZooKeeper {
    return this.client;
  }

  /** Kind of watch that is used to detect changes; `unknown` until the server has answered the request for one. */
  get watching(): 'unknown' | 'recursive' | 'one-shot' {
    return this.watchKind;
  }

  /** Whether the recursive watch is given up because the client could not keep up with it. */
  get isNarrowed(): boolean {
    return this.narrowed !== null;
  }

  start(): void {
    this.follow(this.client, 'connected');
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.forgetFreshTimer();
    this.narrowed?.stopSampling();
    this.oneShots.stop();
    await this.client.close();
  }

  /**
   * Returns one page of a znode's children, sorted by name, with their stats. The page starts at `offset` and has up to
   * `limit` children, at most 1000. Rejects with NONODE and the other errors of a read.
   */
  async list(
    path: string,
    { after, offset = 0, limit = 200, isDescending = false }: ListOptions = {},
  ): Promise<Listing> {
    const { client } = this;
    return this.withWatches(async (options) => {
      const { children, stat } = await client.getChildren(path, options);
      sortByName(children);
      if (isDescending) children.reverse();
      const from = after === undefined ? offset : indexAfterName(children, after, isDescending);
      const names = children.slice(from, from + Math.min(limit, MAX_WINDOW));
      const prefix = path === '/' ? '/' : `${path}/`;
      const listed = await Promise.all(
        names.map((name) =>
          this.gate.run(async () => ({ name, stat: await statOf(client, prefix + name, options) })),
        ),
      );
      return { path, stat, total: children.length, offset: from, children: listed };
    });
  }

  /** Makes sure that the next change of a znode's data is reported. Call it before reading the znode. */
  watchNode(path: string): void {
    this.watchOnce(this.watched.data, path, (options) => this.client.exists(path, options));
  }

  /**
   * Makes sure that a change of a znode's children after the stat `known` is reported. A one-shot watch costs a list of
   * all names, so a znode with more than 1,000 children gets none.
   */
  watchChildren(path: string, known: Pick<Stat, 'cversion' | 'numChildren'>): void {
    if (known.numChildren > MAX_WINDOW) return;
    this.watchOnce(this.watched.children, path, async (options) => {
      const { stat } = await this.client.getChildren(path, options);
      if (stat.cversion !== known.cversion) this.options.onChange({ type: 'children', path, zxid: null });
    });
  }

  private watchOnce(
    watched: Set<string>,
    path: string,
    read: (options: ReadOptions) => Promise<unknown>,
  ): void {
    if (this.watchKind !== 'one-shot' || !this.isConnected || watched.has(path)) return;
    if (watched.size >= WATCHED_MAX) watched.clear();
    watched.add(path);
    // The caller's own read meets the same error, and a lost connection ends with a reset.
    this.oneShots.read(read).catch((error: unknown) => {
      watched.delete(path);
      unlessFromZooKeeper(error);
    });
  }

  private withWatches<T>(read: (options: ReadOptions) => Promise<T>): Promise<T> {
    return this.watchKind === 'one-shot' ? this.oneShots.read(read) : read({});
  }

  get isConnected(): boolean {
    return this.client.state.name === 'connected' || this.client.state.name === 'read-only';
  }

  private follow(client: ZooKeeper, cause: 'connected' | 'new-session'): void {
    let sessions = 0;
    client.subscribe((state) => {
      if (client !== this.client) return;
      this.options.onChange({ type: 'state', state });
      if (state.name === 'connected' || state.name === 'read-only') {
        this.forgetFreshTimer();
        sessions += 1;
        if (this.narrowed?.reloadedAtMs === null) this.reset('fell-behind');
        else if (sessions === 1 && this.isNarrowed) this.reset(cause);
        else if (sessions === 1) void this.watch(client, cause);
        else if (this.watchKind === 'one-shot') this.reset('reconnected');
        else if (this.stream === null) void this.watch(client, 'reconnected');
      } else if (state.name === 'disconnected') {
        this.freshTimer ??= setTimeout(() => this.replaceSession(), this.options.freshAfterMs ?? 60_000);
      } else if (state.name === 'expired') {
        this.renew();
      } else if (state.name === 'auth-failed') {
        // Retry with a new client, which rereads the credentials in case they have been corrected.
        this.freshTimer ??= setTimeout(() => this.renew(), LOGIN_AGAIN_MS);
      }
    });
    // Connect without a deadline. Ignore errors, because the state listener above handles the outcome.
    client.connect({ deadlineMs: Number.POSITIVE_INFINITY }).catch(() => undefined);
  }

  private forgetFreshTimer(): void {
    if (this.freshTimer !== null) clearTimeout(this.freshTimer);
    this.freshTimer = null;
  }

  /** Replaces the session by a new one. Call when the servers refuse it because it has seen a later zxid. */
  replaceSession(): void {
    const old = this.client;
    this.renew();
    void old.close();
  }

  private renew(): void {
    this.forgetFreshTimer();
    if (this.stopped) return;
    this.stream = null;
    this.client = this.options.open();
    this.follow(this.client, 'new-session');
  }

  private async watch(client: ZooKeeper, cause: ResetCause): Promise<void> {
    if (client.isKeeper || this.options.isOneShot) return this.useOneShots(cause);
    try {
      const stream = await client.addWatch('/', 'persistentRecursive', {
        deadlineMs: Number.POSITIVE_INFINITY,
      });
      this.watchKind = 'recursive';
      this.stream = stream;
      this.reset(cause);
      await this.read(client, stream);
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      if (error.code === ErrorCode.throttledOp) this.narrow();
      // Ignore connection and session loss: the state listener sets up the watch again after reconnecting.
      if (error.code === ErrorCode.unimplemented) this.useOneShots(cause);
    }
  }

  private useOneShots(cause: ResetCause): void {
    this.watchKind = 'one-shot';
    this.reset(cause);
  }

  private async read(client: ZooKeeper, stream: WatchStream): Promise<void> {
    for await (const event of stream) {
      if (this.client !== client) return;
      this.widening.noteEvent(this.clock.nowMs());
      if (event.type === 'restored') this.reset('reconnected');
      else if (event.type !== 'lost') this.emitChange(event);
    }
  }

  private narrow(): void {
    if (this.stopped) return;
    this.stream = null;
    this.watchKind = 'one-shot';
    this.widening.noteNarrowed(this.clock.nowMs());
    // A sample that fails is made up for by the next one.
    const stopSampling = this.clock.every(SAMPLE_MS, () => void this.sample().catch(unlessFromZooKeeper));
    this.narrowed = { reloadedAtMs: null, stopSampling };
    // An overloaded server can refuse the watch with the same code, and keeps the connection.
    if (this.isConnected) this.reset('fell-behind');
  }

  private async sample(): Promise<void> {
    if (!this.isConnected) return;
    const { client } = this;
    // Every reply carries the server's newest zxid.
    await statOf(client, '/', {});
    const { narrowed } = this;
    if (narrowed === null || client !== this.client) return;
    const nowMs = this.clock.nowMs();
    this.widening.noteZxid(client.lastZxid, nowMs);
    // Before ZooKeeper 3.9, a one-shot watch on the root that arrived after the recursive one would replace it.
    if (this.widening.isDue && !this.oneShots.isReading) {
      narrowed.stopSampling();
      this.narrowed = null;
      this.watchKind = 'unknown';
      void this.watch(client, 'widened');
    } else if (nowMs - (narrowed.reloadedAtMs ?? nowMs) >= RELOAD_MS) {
      this.reset('narrowed');
    }
  }

  private reset(cause: ResetCause): void {
    for (const paths of Object.values(this.watched)) paths.clear();
    if (this.narrowed !== null) this.narrowed.reloadedAtMs = this.clock.nowMs();
    this.options.onChange({ type: 'reset', cause });
  }

  private emitChange({ type, path, zxid }: ChangeEvent): void {
    const { onChange } = this.options;
    if (type === 'dataChanged') onChange({ type: 'data', path, zxid });
    else if (type === 'childrenChanged') onChange({ type: 'children', path, zxid });
    else {
      onChange({ type, path, zxid });
      // A recursive watch never fires NodeChildrenChanged, so derive the parent's event from this one.
      if (path !== '/' && this.watchKind === 'recursive')
        onChange({ type: 'children', path: parentOf(path), zxid });
    }
  }
}

async function statOf(client: ZooKeeper, path: string, options: ReadOptions): Promise<Stat | null> {
  try {
    return await client.exists(path, options);
  } catch (error) {
    if (error instanceof ZooKeeperError && error.code === ErrorCode.noAuth) return null;
    throw error;
  }
}

function unlessFromZooKeeper(error: unknown): void {
  if (!(error instanceof ZooKeeperError)) throw error;
}
