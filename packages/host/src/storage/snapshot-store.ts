import fs from 'node:fs';
import path from 'node:path';
import { type DiskOrder, SNAPSHOT_TEMPORARY_PREFIX, snapshotName } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { rename, syncDirectory } from '@vivarium/platform';
import type { DiskResult } from './log-store.ts';
import { noteReplacement } from './replacement-note.ts';
import { pageAligned, SnapshotDraft } from './snapshot-draft.ts';
import { diskReason, isDiskFull } from './storage-error.ts';

type SnapshotChunk = Extract<DiskOrder, { readonly type: 'snapshotChunk' }>;

/**
 * Writes snapshots under a temporary name, syncs them, renames them and makes the new name durable. So a file
 * with a snapshot's name is always complete. Writes one snapshot at a time, one chunk at a time.
 */
export class SnapshotStore {
  private readonly directory: string;
  private readonly report: (report: DiskResult) => void;
  private readonly beforeNaming: (zxid: Zxid) => Promise<void>;
  private draft: SnapshotDraft | null = null;
  /** The buffer of the last written chunk, for the next one. */
  private spare: Uint8Array | null = null;
  private tail: Promise<void> = Promise.resolve();

  /** `beforeNaming` is awaited before a snapshot is renamed to its final name. */
  constructor(
    directory: string,
    report: (report: DiskResult) => void,
    beforeNaming: (zxid: Zxid) => Promise<void> = async () => {},
  ) {
    this.directory = directory;
    this.report = report;
    this.beforeNaming = beforeNaming;
  }

  /** Queues a copy of the chunk. */
  execute(chunk: SnapshotChunk): void {
    const { length } = chunk.bytes;
    const bytes = this.spare?.length === length ? this.spare : pageAligned(length);
    this.spare = null;
    bytes.set(chunk.bytes);
    this.tail = this.tail.then(() => this.write({ ...chunk, bytes }));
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
      await draft.append(chunk.bytes);
      this.spare = chunk.last ? null : chunk.bytes;
      if (chunk.last) await this.finish(draft, chunk);
      else this.report({ type: 'snapshotDrained' });
    } catch (error) {
      await this.discard();
      const file = path.join(this.directory, snapshotName(chunk.zxid));
      this.report({
        type: 'snapshotFailed',
        reason: diskReason('writeSnapshot', file, error),
        isFull: isDiskFull(error),
      });
    }
  }

  private async begin(zxid: Zxid): Promise<void> {
    await this.discard();
    const temporary = path.join(this.directory, SNAPSHOT_TEMPORARY_PREFIX + snapshotName(zxid));
    this.draft = await SnapshotDraft.create(temporary);
  }

  private async finish(draft: SnapshotDraft, { zxid, inPlaceOf }: SnapshotChunk): Promise<void> {
    await draft.sync();
    await draft.close();
    this.draft = null;
    await this.beforeNaming(zxid);
    if (inPlaceOf !== undefined) {
      await noteReplacement(this.directory, { zxid, held: inPlaceOf });
    }
    await rename(draft.path, path.join(this.directory, snapshotName(zxid)));
    await syncDirectory(this.directory);
    this.report({ type: 'snapshotStored', zxid, bytes: draft.sizeBytes });
  }

  private async discard(): Promise<void> {
    const { draft } = this;
    if (draft === null) return;
    this.draft = null;
    await draft.close().catch(() => {});
    await fs.promises.rm(draft.path, { force: true }).catch(() => {});
  }
}
