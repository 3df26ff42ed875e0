import type { NodeView, StatView } from '@vivarium/contract';
import { useSyncExternalStore } from 'react';
import { bytesOfText } from '../http/bytes.ts';
import { isNewerStat } from '../zxid.ts';
import { changeEmitter } from './changes.ts';
import { streamStore } from './stream-store.ts';
import { shownByView, type ZnodeChangeMessage } from './znode-view.ts';

/** Znodes that have left the view are kept up to this number, so that a row that scrolls back shows no older value. */
const UNFOLLOWED_MAX = 2_000;
/** The server previews this many bytes of a value. */
export const PREVIEW_BYTES = 200;

export type ZnodeReport = Pick<ZnodeChangeMessage, 'stat' | 'text' | 'data' | 'isMasked' | 'isDenied'>;

/** The latest known state of a znode. `stat` is null if it is deleted, or if access is denied. */
export interface ZnodeState extends ZnodeReport {
  /** Whether the stream has reported this state and still follows the znode. If not, a response may be newer. */
  readonly isLive: boolean;
  /** The czxid that the znode has, or had before it was deleted. */
  readonly czxid: string | undefined;
  /** The mzxid of the last write that happened while the znode was followed. */
  readonly flash?: string | undefined;
}

/** The store's record of a znode. It lasts while a view refers to it, so views need not release their rows. */
export interface CachedZnode {
  /** Undefined until the znode is reported, and after changes were missed. */
  state: ZnodeState | undefined;
  /** The stat to draw, which outlasts a deletion and missed changes. Null if there was none, or access is denied. */
  lastStat: StatView | null;
  /** The store's `clock` at the last report. */
  reportedAt: number;
}

type ZnodeListener = (paths: readonly string[]) => void;

/** Holds the stat, value and deletion of znodes, and decides between the stream and responses that overtake each other. */
export class ZnodeStore {
  readonly #entries = new Map<string, WeakRef<CachedZnode>>();
  readonly #collected = new FinalizationRegistry<string>((path) => {
    if (this.#find(path) === undefined) this.#entries.delete(path);
  });
  /** Keeps the entries that are followed, or that the stream has recently reported. */
  readonly #recent = new Map<string, CachedZnode>();
  readonly #nodes = new Map<string, NodeView>();
  readonly #listeners = new Set<ZnodeListener>();
  #followed: ReadonlySet<string> = new Set();
  #clock = 0;
  #invalidatedAt = 0;

  /** Returns a store that follows the stream. A view of the past uses one that does not. */
  static following(): ZnodeStore {
    const store = new ZnodeStore();
    changeEmitter.on('znode', (change) => store.#receive(change));
    changeEmitter.onMissed(() => store.#invalidate());
    shownByView.subscribe(() => {
      const views = [...shownByView.get().values()];
      store.#followed = new Set(
        views.flatMap(({ focus = [], stats = [], values = [] }) => [focus, stats, values].flat()),
      );
      // One view can hand a znode over to another within a render.
      queueMicrotask(() => store.#releaseUnfollowed());
    });
    return store;
  }

  /** Counts the reports. Read it before a request, and pass it to `record` with the response. */
  get clock(): number {
    return this.#clock;
  }

  get(path: string): ZnodeState | undefined {
    return this.#find(path)?.state;
  }

  entry(path: string): Readonly<CachedZnode> {
    const znodeEntry = this.#find(path);
    if (znodeEntry !== undefined) return znodeEntry;
    const entry: CachedZnode = { state: undefined, lastStat: null, reportedAt: 0 };
    this.#entries.set(path, new WeakRef(entry));
    this.#collected.register(entry, path);
    return entry;
  }

  /** Returns the last version of an open znode that is known in full. The editor also needs it after a deletion. */
  node(path: string): NodeView | undefined {
    return this.#nodes.get(path);
  }

  /** Whether `node(path)` is the latest known version. */
  isNodeCurrent(path: string): boolean {
    const node = this.node(path);
    const state = this.get(path);
    return node !== undefined && state !== undefined && advanceNode(node, state) !== null;
  }

  subscribe = (listener: ZnodeListener): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Records the znodes of a response, except those of which a later state is known. */
  record(reports: readonly (readonly [string, ZnodeReport])[], requestedAt = 0): void {
    const changed: string[] = [];
    for (const [path, report] of reports) {
      const entry = this.entry(path);
      const state = entry.state;
      if (isOutdated(report, entry, requestedAt)) continue;
      // A login or a mask may have changed what can be read since the request.
      const isSuperseded = requestedAt < this.#invalidatedAt && typeof report.text === 'string';
      this.#apply(path, isSuperseded ? { stat: report.stat } : report, state?.isLive ?? false);
      if (entry.state !== state) changed.push(path);
    }
    this.#notify(changed);
  }

  /** Records a whole znode, and keeps it current until `releaseNode`. */
  recordNode(path: string, node: NodeView, requestedAt = 0): void {
    const { stat, isMasked } = node;
    this.#keep(path);
    // The stream does not say whether a large value is masked.
    this.record([[path, isMasked ? { stat, isMasked, text: null } : { stat }]], requestedAt);
    const state = this.get(path);
    this.#nodes.set(path, (state && advanceNode(node, state)) ?? node);
    this.#notify([path]);
  }

  releaseNode(path: string): void {
    this.#nodes.delete(path);
  }

  #find(path: string): CachedZnode | undefined {
    return this.#entries.get(path)?.deref();
  }

  #receive({ kind: _kind, isCheck: _isCheck, change, path, ...report }: ZnodeChangeMessage): void {
    // The other kinds of changes are followed by a stat.
    if (change !== 'stat' && !(change === 'deleted' && this.#entries.has(path))) return;
    this.#keep(path);
    this.#apply(path, report, this.#followed.has(path));
    this.#notify([path]);
  }

  #apply(path: string, report: ZnodeReport, isLive: boolean): void {
    const entry: CachedZnode = this.entry(path);
    const state = entry.state;
    const stat = report.stat && reuseIfEqual(entry.lastStat, report.stat);
    const isSameValue = stat !== null && state?.stat?.mzxid === stat.mzxid;
    const changesAccess =
      report.isMasked ||
      report.isDenied ||
      (report.text !== undefined && (state?.isMasked || state?.isDenied));
    const keepsValue =
      isSameValue &&
      entry.reportedAt > this.#invalidatedAt &&
      !changesAccess &&
      state.stat?.aversion === stat.aversion;
    const isWrite = state?.isLive && state.stat !== null && !isSameValue;
    entry.state = reuseIfEqual<ZnodeState>(state, {
      ...(keepsValue && state),
      ...report,
      stat,
      isLive,
      czxid: stat?.czxid ?? entry.lastStat?.czxid,
      flash: isWrite ? stat?.mzxid : state?.flash,
    });
    if (stat !== null || report.isDenied) entry.lastStat = stat;
    this.#clock += 1;
    entry.reportedAt = this.#clock;
    const node = this.node(path);
    if (node !== undefined) this.#nodes.set(path, advanceNode(node, entry.state) ?? node);
  }

  #keep(path: string): void {
    this.#recent.set(path, this.entry(path));
    for (const [oldest, entry] of this.#recent) {
      if (this.#recent.size <= this.#followed.size + UNFOLLOWED_MAX) break;
      if (this.#followed.has(oldest)) continue;
      unfollow(entry);
      this.#recent.delete(oldest);
    }
  }

  #releaseUnfollowed(): void {
    const changed: string[] = [];
    for (const [path, entry] of this.#recent)
      if (!this.#followed.has(path) && unfollow(entry)) changed.push(path);
    this.#notify(changed);
  }

  /** The stream will report the followed znodes again. A login or a mask may have changed what can be read. */
  #invalidate(): void {
    this.#clock += 1;
    this.#invalidatedAt = this.#clock;
    const paths = [...this.#entries.keys()];
    for (const path of paths) {
      const entry = this.#find(path);
      if (entry?.state === undefined) continue;
      entry.state =
        this.#followed.has(path) && !entry.state.isDenied ? { ...entry.state, isLive: false } : undefined;
    }
    this.#notify(paths);
  }

  #notify(paths: readonly string[]): void {
    if (paths.length > 0) for (const listener of this.#listeners) listener(paths);
  }
}

/** The page's one store of the live tree's znodes. */
export const znodes = ZnodeStore.following();

/** Reduces an entry to its preview. Returns whether that changed it. */
function unfollow(entry: CachedZnode): boolean {
  if (entry.state === undefined) return false;
  const { data, ...preview } = entry.state;
  if (!preview.isLive && data === undefined) return false;
  entry.state = { ...preview, isLive: false, flash: undefined };
  return true;
}

/** Whether the store is ahead of a response. Versions alone cannot tell, because a restored ensemble has lower ones. */
function isOutdated(
  { stat }: ZnodeReport,
  { state, lastStat, reportedAt }: CachedZnode,
  requestedAt: number,
): boolean {
  const isOvertaken = reportedAt > requestedAt;
  if (state === undefined || !(isOvertaken || state.isLive)) return false;
  if (stat === null || lastStat === null) return isOvertaken;
  if (state.stat === null) return BigInt(stat.czxid) <= BigInt(lastStat.czxid);
  return isNewerStat(state.stat, stat);
}

/** Returns a whole znode after a change; null if the change does not say enough. */
function advanceNode(node: NodeView, { stat, data }: ZnodeState): NodeView | null {
  if (stat === null || stat.czxid !== node.stat.czxid || stat.aversion > node.stat.aversion) return null;
  if (!isNewerStat(stat, node.stat)) return node;
  if (data === undefined && stat.mzxid !== node.stat.mzxid) return null;
  return {
    ...node,
    ...(data !== undefined && { data, isNull: false }),
    // Only a read of the whole znode tells a container or a TTL node from a persistent one.
    stat: { ...stat, ephemeralOwner: node.stat.ephemeralOwner },
    readAtMs: Date.now() + streamStore.get().skewMs,
  };
}

/** Views compare by identity, so a repeated report must not render them again. */
function reuseIfEqual<T extends object>(previous: T | null | undefined, next: T): T {
  if (previous == null) return next;
  const keys = Object.keys({ ...previous, ...next }) as (keyof T)[];
  return keys.every((key) => previous[key] === next[key]) ? previous : next;
}

export function useZnode(path: string | null): ZnodeState | undefined {
  return useSyncExternalStore(znodes.subscribe, () => (path === null ? undefined : znodes.get(path)));
}

/** Whether the znode that was created at `czxid` is known to be deleted. */
export function isDeleted(state: ZnodeState, czxid: string | undefined): boolean {
  return state.stat === null && !state.isDenied && (state.isLive || state.czxid === czxid);
}

/** Whether `stat` has a later value than that of `revision`. A member that is behind can report an earlier one. */
export function hasLaterValue(stat: StatView, revision: Pick<StatView, 'czxid' | 'version'>): boolean {
  if (stat.czxid === revision.czxid) return stat.version > revision.version;
  return BigInt(stat.czxid) > BigInt(revision.czxid);
}

/** Returns a preview if it is the whole value in UTF-8. A truncated GBK text can have that length by chance. */
export function wholeText(preview: string | null | undefined, bytes: number): string | null {
  return preview != null && bytes <= PREVIEW_BYTES && bytesOfText(preview).length === bytes ? preview : null;
}
