import type { StatView } from '@vivarium/contract';
import { useSyncExternalStore } from 'react';
import { bytesOfText } from '../wire/bytes.ts';
import { isNewerStat } from '../zxid.ts';
import { changes } from './changes.ts';
import { shownByView, type ZnodeNews } from './znode-view.ts';

/** Znodes that have left the view are kept up to this number, so that a row that scrolls back shows no older value. */
const UNFOLLOWED_MAX = 2_000;
/** The server previews this many bytes of a value. */
export const PREVIEW_BYTES = 200;

type ZnodeReport = Pick<ZnodeNews, 'stat' | 'text' | 'data' | 'isMasked' | 'isDenied'>;

/** The latest known state of a znode. `stat` is null if it is deleted, or if access is denied. */
export interface ZnodeState extends ZnodeReport {
  /** Whether the stream has reported this state and still follows the znode. If not, a response may be newer. */
  readonly isLive: boolean;
  /** The czxid that the znode has, or had before it was deleted. */
  readonly czxid: string | undefined;
  /** The mzxid of the last write that happened while the znode was followed. */
  readonly flash?: string | undefined;
}

/** The page's one store of znode states. Responses are snapshots, which views combine with it when they render. */
class ZnodeStore {
  readonly #states = new Map<string, ZnodeState>();
  readonly #listeners = new Set<(path: string) => void>();
  #followed: ReadonlySet<string> = new Set();

  constructor() {
    changes.on('znode', (news) => {
      // The other kinds of changes are followed by a stat.
      if (news.change === 'stat' || (news.change === 'deleted' && this.#states.has(news.path)))
        this.#apply(news.path, news, this.#followed.has(news.path));
    });
    changes.onMissed(() => this.#invalidate());
    shownByView.subscribe(() => {
      const views = [...shownByView.get().values()];
      this.#followed = new Set(
        views.flatMap(({ focus = [], stats = [], values = [] }) => [focus, stats, values].flat()),
      );
      // One view can hand a znode over to another within a render.
      queueMicrotask(() => this.#releaseUnfollowed());
    });
  }

  get(path: string): ZnodeState | undefined {
    return this.#states.get(path);
  }

  subscribe = (listener: (path: string) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Records the response to a read or a write, unless the stream is ahead of it. */
  record(path: string, report: ZnodeReport & { readonly stat: StatView }): void {
    const known = this.get(path);
    const isNewer = known?.stat ? isNewerStat(report.stat, known.stat) : !known?.isLive;
    // The stream does not say whether a large value is masked.
    const addsMask = report.isMasked && !known?.isMasked && known?.stat?.mzxid === report.stat.mzxid;
    if (isNewer || addsMask) this.#apply(path, report, known?.isLive ?? false);
  }

  #apply(path: string, report: ZnodeReport, isLive: boolean): void {
    const known = this.get(path);
    const { stat } = report;
    const isSameValue = stat !== null && known?.stat?.mzxid === stat.mzxid;
    const keepsValue =
      isSameValue &&
      known.isLive &&
      report.text === undefined &&
      !report.isMasked &&
      known.stat?.aversion === stat.aversion;
    const isWrite = known?.isLive && known.stat !== null && !isSameValue;
    this.#set(path, {
      ...(keepsValue && known),
      ...report,
      isLive,
      czxid: stat?.czxid ?? known?.czxid,
      flash: isWrite ? stat?.mzxid : known?.flash,
    });
    for (const oldest of this.#states.keys()) {
      if (this.#states.size <= this.#followed.size + UNFOLLOWED_MAX) break;
      if (!this.#followed.has(oldest)) this.#set(oldest, undefined);
    }
  }

  #releaseUnfollowed(): void {
    for (const [path, state] of this.#states) {
      if (this.#followed.has(path) || (!state.isLive && state.data === undefined)) continue;
      const { data: _, ...preview } = state;
      this.#set(path, { ...preview, isLive: false, flash: undefined });
    }
  }

  /** The stream will report the followed znodes again. A login or a mask may have changed what can be read. */
  #invalidate(): void {
    for (const [path, state] of this.#states)
      this.#set(path, this.#followed.has(path) && !state.isDenied ? { ...state, isLive: false } : undefined);
  }

  #set(path: string, state: ZnodeState | undefined): void {
    if (state === undefined) this.#states.delete(path);
    else this.#states.set(path, state);
    for (const listener of this.#listeners) listener(path);
  }
}

export const znodes = new ZnodeStore();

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
