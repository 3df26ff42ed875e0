import { readFile } from 'node:fs/promises';
import {
  type Advance,
  historyOf,
  LazyRead,
  type Manifest,
  type MemberFiles,
  parseManifest,
} from '@vivarium/backups';
import type { OpenedCopyView } from '@vivarium/contract';
import { hex64, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { type FileHistory, type PastTree, pastTreeOf } from '@vivarium/observe';
import { apiError } from '../base/faults.ts';
import type { RecordedHistory } from './source.ts';

const BARS = 180;
const MANIFEST_BYTES_MAX = 16 * 1024 * 1024;
/** Somebody who can read the files can read every znode, so ACLs hide nothing. */
export const OWNER_OF_FILES = () => [{ scheme: 'super', id: '' }];

type LastTree = NonNullable<OpenedCopyView['tree']['last']>;
type Bars = OpenedCopyView['timeline']['bars'];

/** One member's files as a source: the last tree that they hold, and its history. Nothing is read until it is needed. */
export class OpenedCopy implements RecordedHistory {
  readonly files: MemberFiles;
  readonly history: FileHistory;
  /** Holds null if no tree can be built. */
  readonly last: LazyRead<{ readonly tree: PastTree; readonly view: LastTree } | null>;
  readonly logs: LazyRead<OpenedCopyView['logs']> = new LazyRead(() => this.#readEnds());
  readonly timeline: LazyRead<Bars> = new LazyRead((advance) => this.#readBars(advance));

  /** @param beforeLoad called before the tree is loaded, to make room for it */
  constructor(files: MemberFiles, beforeLoad: () => void) {
    this.files = files;
    this.history = historyOf(files);
    this.last = new LazyRead((advance) => {
      beforeLoad();
      return this.#readTree(advance);
    });
  }

  get tree(): RecordedHistory['tree'] {
    return this.last.value?.tree.tree ?? null;
  }

  get reader(): RecordedHistory['reader'] {
    return this.last.value?.tree.reader ?? null;
  }

  /** The number of bytes that loading the tree reads, unless a snapshot is compressed or damaged. */
  get treeBytes(): number {
    const { snapshots, logs } = this.files;
    const from = snapshots.at(-1);
    const first = logs.findLastIndex(({ zxid }) => zxid <= (from?.zxid ?? 0) + 1);
    return logs.slice(Math.max(0, first)).reduce((sum, { bytes }) => sum + bytes, from?.bytes ?? 0);
  }

  /** Loads the last tree. @throws PAST_NOT_KEPT if no tree can be built */
  async present(): Promise<PastTree> {
    const last = await this.last.get();
    if (last === null) throw apiError('PAST_NOT_KEPT');
    return last.tree;
  }

  /** Returns the highest zxid in the files, without loading a tree. */
  async lastZxid(): Promise<number> {
    // This only picks the copy to show first. Its page shows why the logs cannot be read.
    const logs = await this.logs.get().catch(() => null);
    return Math.max(Number(logs?.lastZxid ?? 0), this.files.snapshots.at(-1)?.zxid ?? 0);
  }

  async close(): Promise<void> {
    await Promise.all([this.last.close(), this.logs.close(), this.timeline.close()]);
  }

  async #readTree(advance: Advance) {
    const state = await this.history.lastState(advance);
    if (state === null) return null;
    const { zxid, damage } = state;
    const backup = await this.#readManifest();
    const { snapshots, logs } = this.files;
    const ends = await this.logs.get();
    const time =
      ends !== null && Number(ends.lastZxid) === zxid
        ? { zxid, timeMs: ends.toMs }
        : await this.history.timeOfTxn(zxid);
    const atMs = time?.zxid === zxid ? time.timeMs : (backup?.atMs ?? null);
    const file = logs.find(({ path }) => path === damage?.path)?.shown ?? '';
    const view: LastTree = {
      zxid: hex64(zxid),
      atMs,
      isExact: state.isExact && backup?.isExact !== false,
      damage: damage && { file, byte: damage.offset },
      skipped: snapshots.findLast((each) => each.zxid > zxid)?.shown ?? null,
    };
    return { tree: pastTreeOf(state, atMs, OWNER_OF_FILES), view };
  }

  async #readManifest(): Promise<Partial<Pick<Manifest, 'atMs' | 'isExact'>> | null> {
    const { manifest } = this.files;
    if (manifest === null || manifest.bytes > MANIFEST_BYTES_MAX) return null;
    const content = parseManifest(await readFile(manifest.path, 'utf8'));
    // Only the manifest says whether the snapshot is of one moment.
    return typeof content === 'string' ? { isExact: false } : content;
  }

  async #readEnds(): Promise<OpenedCopyView['logs']> {
    const first = await this.history.firstAfter(ZERO_ZXID);
    const last = await this.history.lastBefore(Number.MAX_SAFE_INTEGER as Zxid, () => true);
    if (first === null || last === null) return null;
    // The clock of a later leader can be behind.
    return { fromMs: Math.min(first.timeMs, last.timeMs), toMs: last.timeMs, lastZxid: hex64(last.zxid) };
  }

  async #readBars(advance: Advance): Promise<Bars> {
    const ends = await this.logs.get();
    if (ends === null) return [];
    const barMs = (ends.toMs - ends.fromMs + 1) / BARS;
    const bars = Array.from({ length: BARS }, () => ({ txns: 0, zxid: ZERO_ZXID, atMs: 0 }));
    await this.history.scan(ZERO_ZXID, (_, { zxid, timeMs }) => {
      const bar = bars[Math.max(0, Math.min(BARS - 1, Math.floor((timeMs - ends.fromMs) / barMs)))];
      if (bar === undefined) return true;
      bar.txns += 1;
      bar.zxid = zxid;
      bar.atMs = timeMs;
      advance(1);
      return true;
    });
    return bars.map(({ txns, zxid, atMs }) => ({
      txns,
      last: txns === 0 ? null : { zxid: hex64(zxid), atMs },
    }));
  }
}
