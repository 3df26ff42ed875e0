import fs from 'node:fs';
import path from 'node:path';
import { because, type DiskOrder, SNAPSHOT_TEMPORARY_PREFIX, snapshotName } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { rename, syncDirectory } from '@vivarium/platform';
import type { DiskReport } from './log-store.ts';
import { noteReplacement } from './replacement-note.ts';
import { diskReason, isDiskFull } from './storage-error.ts';

type SnapshotChunk = Extract<DiskOrder, { readonly type: 'snapshotChunk' }>;

/** Fsync a snapshot each time this many bytes are written, so that a log fsync never waits for a whole snapshot. */
const SYNC_STEP_BYTES = 4 * 1024 * 1024;

/** A snapshot that is being written. */
interface Draft {
  readonly zxid: Zxid;
  readonly temporary: string;
  readonly handle: fs.promises.FileHandle;
  sizeBytes: number;
  unsyncedBytes: number;
}

/**
 * Writes snapshots under a temporary name, syncs them, renames them and makes the new name durable. So a file
 * with a snapshot's name is always complete. Writes one snapshot at a time, one chunk at a time.
 */
export class SnapshotStore {
  private readonly directory: string;
  private readonly report: (report: DiskReport) => void;
  private readonly beforeNaming: (zxid: Zxid) => Promise<void>;
  private draft: Draft | null = null;
  private tail: Promise<void> = Promise.resolve();

  /** `beforeNaming` is awaited before a snapshot is renamed to its final name. */
  constructor(
    directory: string,
    report: (report: DiskReport) => void,
    beforeNaming: (zxid: Zxid) => Promise<void> = async () => {},
  ) {
    this.directory = directory;
    this.report = report;
    this.beforeNaming = beforeNaming;
  }

  execute(chunk: SnapshotChunk): void {
    this.tail = this.tail.then(() => this.write(chunk));
  }

  /**
   * Waits for the queued chunks to be written. If the snapshot is still unfinished, deletes it and ignores its
   * remaining chunks.
   */
  async close(): Promise<void> {
    await this.tail;
    await this.discard();
  }

  private async write(chunk: SnapshotChunk): Promise<void> {
    try {
      if (chunk.first) await this.begin(chunk.zxid);
      const { draft } = this;
      // After a failure, ignore the rest of the snapshot.
      if (draft === null) return;
      await writeAll(draft, chunk.bytes);
      if (chunk.last) await this.finish(draft, chunk.inPlaceOf);
      else this.report({ type: 'snapshotDrained' });
    } catch (error) {
      await this.discard();
      const file = path.join(this.directory, snapshotName(chunk.zxid));
      this.report({
        type: 'snapshotFailed',
        ...because(diskReason('writeSnapshot', file, error)),
        isFull: isDiskFull(error),
      });
    }
  }

  private async begin(zxid: Zxid): Promise<void> {
    await this.discard();
    const temporary = path.join(this.directory, SNAPSHOT_TEMPORARY_PREFIX + snapshotName(zxid));
    const handle = await fs.promises.open(temporary, 'w', 0o644);
    this.draft = { zxid, temporary, handle, sizeBytes: 0, unsyncedBytes: 0 };
  }

  private async finish(draft: Draft, inPlaceOf: Zxid | undefined): Promise<void> {
    await draft.handle.sync();
    await draft.handle.close();
    this.draft = null;
    await this.beforeNaming(draft.zxid);
    if (inPlaceOf !== undefined) {
      await noteReplacement(this.directory, { zxid: draft.zxid, held: inPlaceOf });
    }
    await rename(draft.temporary, path.join(this.directory, snapshotName(draft.zxid)));
    await syncDirectory(this.directory);
    this.report({ type: 'snapshotStored', zxid: draft.zxid, bytes: draft.sizeBytes });
  }

  private async discard(): Promise<void> {
    const { draft } = this;
    if (draft === null) return;
    this.draft = null;
    await draft.handle.close().catch(() => {});
    await fs.promises.rm(draft.temporary, { force: true }).catch(() => {});
  }
}

async function writeAll(draft: Draft, bytes: Uint8Array): Promise<void> {
  let at = 0;
  while (at < bytes.length) {
    const { bytesWritten } = await draft.handle.write(bytes, at, bytes.length - at, null);
    at += bytesWritten;
  }
  draft.sizeBytes += bytes.length;
  draft.unsyncedBytes += bytes.length;
  if (draft.unsyncedBytes < SYNC_STEP_BYTES) return;
  await draft.handle.datasync();
  draft.unsyncedBytes = 0;
}
