import {
  type DiskOrder,
  type DiskReport,
  REPLACEMENT_NAME,
  replacementText,
  SNAPSHOT_TEMPORARY_PREFIX,
  snapshotName,
} from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import type { EventQueue } from '../clock/event-queue.ts';
import type { DiskFaults } from './disk-faults.ts';
import type { SimDirectory } from './sim-directory.ts';
import type { SimFile } from './sim-file.ts';

type SnapshotChunk = Extract<DiskOrder, { readonly type: 'snapshotChunk' }>;

/** Writes snapshots like the real server: temporary name, sync, rename, sync of the directory. */
export class SnapshotLane {
  private readonly directory: SimDirectory;
  private readonly faults: DiskFaults;
  private readonly schedule: EventQueue;
  private readonly report: (report: DiskReport) => void;
  private readonly vouchFor: (zxid: Zxid) => void;
  private isOver = false;
  /** Incremented when a running snapshot is discarded. */
  private attempt = 0;
  private draft: { readonly name: string; readonly file: SimFile } | null = null;

  constructor(
    directory: SimDirectory,
    faults: DiskFaults,
    schedule: EventQueue,
    report: (report: DiskReport) => void,
    vouchFor: (zxid: Zxid) => void,
  ) {
    this.vouchFor = vouchFor;
    this.directory = directory;
    this.faults = faults;
    this.schedule = schedule;
    this.report = report;
  }

  /** Call when the member's process ends. An unfinished snapshot keeps its temporary name. */
  stop(): void {
    this.isOver = true;
  }

  /** Discards the running snapshot. */
  discard(): void {
    this.attempt++;
    if (this.draft !== null) this.directory.remove(this.draft.name);
    this.draft = null;
  }

  execute(chunk: SnapshotChunk): void {
    if (chunk.first) {
      this.vouchFor(chunk.zxid);
      const name = SNAPSHOT_TEMPORARY_PREFIX + snapshotName(chunk.zxid);
      this.draft = { name, file: this.directory.create(name) };
    }
    const { draft } = this;
    if (draft === null) return;
    if (this.faults.isFull) {
      this.draft = null;
      this.directory.remove(draft.name);
      this.schedule.after(100, () =>
        this.report({ type: 'snapshotFailed', reason: { code: 'quoted', text: 'ENOSPC' } }),
      );
      return;
    }
    draft.file.append(chunk.bytes);
    if (!chunk.last) {
      this.schedule.after(200, () => this.report({ type: 'snapshotDrained' }));
      return;
    }
    this.draft = null;
    const { attempt } = this;
    this.schedule.at(this.faults.syncEnd(this.schedule.nowUs), () => {
      if (this.isOver || attempt !== this.attempt) return;
      draft.file.sync();
      if (chunk.inPlaceOf !== undefined) this.noteReplacement(chunk.zxid, chunk.inPlaceOf);
      this.directory.rename(draft.name, snapshotName(chunk.zxid));
      this.schedule.at(this.faults.syncEnd(this.schedule.nowUs), () => {
        if (this.isOver || attempt !== this.attempt) return;
        this.directory.sync();
        this.report({ type: 'snapshotStored', zxid: chunk.zxid, bytes: draft.file.length });
      });
    });
  }

  /**
   * Durably writes the marker file which says that a leader's snapshot replaces a longer log (see `Replacement`). Call
   * it before the snapshot gets its final name.
   */
  private noteReplacement(zxid: Zxid, held: Zxid): void {
    const note = this.directory.create(REPLACEMENT_NAME);
    note.append(new TextEncoder().encode(replacementText({ zxid, held })));
    note.sync();
    this.directory.sync();
  }
}
