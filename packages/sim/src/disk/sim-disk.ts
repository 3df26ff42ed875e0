import {
  type DiskOrder,
  type DiskReport,
  type LogAppend,
  LogError,
  logName,
  type QuorumDiskOrder,
  type Ticket,
} from '@vivarium/engine';
import { ByteWriter, epochOf, FILE_HEADER_BYTES, fileHeader, LOG_MAGIC, type Zxid } from '@vivarium/jute';
import type { EventQueue } from '../clock/event-queue.ts';
import { writeConfiguration } from './configuration-files.ts';
import type { DiskFaults } from './disk-faults.ts';
import { renameTemporary, writeTemporary } from './epoch-files.ts';
import { cutLogsAfter, mayCutAfter, readHistory, removeSnapshotsAfter } from './log-history.ts';
import { type RecoveredDisk, recover } from './recover.ts';
import { settle } from './settle.ts';
import type { SimDirectory } from './sim-directory.ts';
import type { SimFile } from './sim-file.ts';
import { SnapshotLane } from './snapshot-lane.ts';

/** Dependencies of a `SimDisk`. */
export interface DiskParts {
  readonly directory: SimDirectory;
  /** The folder with zoo.cfg. It is kept when the data disk is replaced. */
  readonly configuration: SimDirectory;
  readonly faults: DiskFaults;
  readonly schedule: EventQueue;
  readonly report: (report: DiskReport) => void;
  readonly lastZxid: Zxid;
  /** The member's `currentEpoch` at startup; null for a standalone member. */
  readonly epoch: number | null;
}

interface Group {
  readonly firstZxid: Zxid;
  lastZxid: Zxid;
  readonly pieces: Uint8Array[];
  /** True if this group of records must start a new log file. */
  readonly rolls: boolean;
}

type StoreConfiguration = Extract<DiskOrder, { type: 'storeConfiguration' }>;

/** A disk operation that is queued between groups of log records. It calls `done` when the queue may continue. */
type DiskTask = (done: () => void) => void;

/**
 * Log records are written in groups, with one sync per group. At this size a group accepts no more records. The size is
 * far below the engine's limit for unsynced data.
 */
const GROUP_BYTES_MAX = 1024 * 1024;

/**
 * Executes the disk commands (`DiskOrder`) of one running member, like the production `LogStore`. One sync runs at a
 * time, and records that arrive meanwhile are written together afterwards. Nothing is written after a failure. This
 * object lives as long as the member's process; the directory outlives it.
 */
export class SimDisk {
  private readonly parts: DiskParts;
  private readonly directory: SimDirectory;
  private readonly snapshots: SnapshotLane;
  private readonly queue: (Group | DiskTask)[] = [];
  /** The newest epoch whose transactions may be written. */
  private epoch: number;
  private durable: Zxid;
  private file: SimFile | null = null;
  private end = 0;
  private isRollWanted = true;
  private isBusy = false;
  private hasFailed = false;
  private isOver = false;

  constructor(parts: DiskParts) {
    this.parts = parts;
    this.directory = parts.directory;
    this.epoch = parts.epoch ?? Number.POSITIVE_INFINITY;
    this.durable = parts.lastZxid;
    const report = (each: DiskReport): void => this.report(each);
    this.snapshots = new SnapshotLane(parts.directory, parts.faults, parts.schedule, report, (zxid) =>
      this.vouchFor(epochOf(zxid)),
    );
  }

  /** Call when the member's process ends. Pending writes are lost. */
  stop(): void {
    this.isOver = true;
    this.snapshots.stop();
  }

  execute(order: DiskOrder): void {
    if (this.hasFailed) return;
    switch (order.type) {
      case 'append':
        this.append(order);
        break;
      case 'roll':
        this.isRollWanted = true;
        break;
      case 'snapshotChunk':
        this.snapshots.execute(order);
        break;
      case 'storeConfiguration':
        this.queue.push((done) => this.storeConfiguration(order, done));
        break;
      default:
        this.queue.push(this.errand(order));
    }
    this.next();
  }

  private report(report: DiskReport): void {
    if (!this.isOver) this.parts.report(report);
  }

  /** Calls `run` after the next sync, unless the process has ended or the disk has failed. */
  private afterSync(run: () => void): void {
    const { faults, schedule } = this.parts;
    schedule.at(faults.syncEnd(schedule.nowUs), () => {
      if (this.isOver || faults.takePowerLoss()) return;
      if (faults.isFull) this.fail('ENOSPC');
      else if (faults.takeFailure()) this.fail('EIO');
      else run();
    });
  }

  private errand(order: QuorumDiskOrder): DiskTask {
    const { directory } = this;
    const { ticket } = order;
    switch (order.type) {
      case 'storeEpoch':
        return (done) =>
          this.afterSync(() => {
            writeTemporary(directory, order.name, order.epoch);
            renameTemporary(directory, order.name);
            this.afterSync(() => {
              directory.sync();
              if (order.name === 'current') this.epoch = Math.max(this.epoch, order.epoch);
              done();
              this.report({ type: 'epochStored', ticket });
            });
          });
      case 'truncate':
        return (done) => this.truncate(order.zxid, ticket, done);
      case 'readLog':
        return (done) => {
          const range = { from: order.zxid, durable: this.durable, bytesMax: order.bytesMax };
          const entries = readHistory(directory, range);
          this.parts.schedule.after(500, () => this.report({ type: 'logRead', ticket, entries }));
          done();
        };
    }
  }

  private storeConfiguration(order: StoreConfiguration, done: () => void): void {
    this.afterSync(() => {
      const { configuration } = this.parts;
      writeConfiguration(configuration, order);
      this.afterSync(() => {
        configuration.sync();
        done();
      });
    });
  }

  private truncate(zxid: Zxid, ticket: Ticket, done: () => void): void {
    const { directory } = this;
    this.snapshots.discard();
    if (this.file !== null) this.file.truncate(this.end);
    this.file = null;
    this.isRollWanted = true;
    this.afterSync(() => {
      const mayCut = mayCutAfter(directory, zxid);
      if (mayCut) removeSnapshotsAfter(directory, zxid);
      this.afterSync(() => {
        if (mayCut) cutLogsAfter(directory, zxid);
        const recovered = this.reread();
        if (recovered === null) return;
        settle(directory, recovered);
        this.durable = recovered.lastZxid;
        done();
        this.report({ type: 'logTruncated', ticket, recovered });
      });
    });
  }

  /** Recovers the state after a truncation. Returns null and stops the disk if the files are unreadable. */
  private reread(): RecoveredDisk | null {
    try {
      return recover(this.directory);
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
      this.fail(error.message);
      return null;
    }
  }

  /**
   * Writes a new epoch to the temporary copy of the `currentEpoch` file. Call it before logging that epoch's first
   * transaction.
   */
  private vouchFor(epoch: number): void {
    if (epoch <= this.epoch) return;
    this.epoch = epoch;
    writeTemporary(this.directory, 'current', epoch);
  }

  private append({ firstZxid, lastZxid, records }: LogAppend): void {
    const epoch = epochOf(lastZxid);
    if (epoch > this.epoch) {
      this.queue.push((done) => {
        this.vouchFor(epoch);
        this.afterSync(done);
      });
      // The records are queued below, so they reach the disk only after the new epoch has been stored.
    }
    const bytes = records.copy();
    const last = this.queue.at(-1);
    if (isGroup(last) && !this.isRollWanted && sizeOf(last) < GROUP_BYTES_MAX) {
      last.pieces.push(bytes);
      last.lastZxid = lastZxid;
    } else {
      this.queue.push({ firstZxid, lastZxid, pieces: [bytes], rolls: this.isRollWanted });
      this.isRollWanted = false;
    }
  }

  private next(): void {
    if (this.isBusy || this.hasFailed || this.isOver) return;
    const job = this.queue.shift();
    if (job === undefined) return;
    this.isBusy = true;
    const done = (): void => {
      this.isBusy = false;
      this.next();
    };
    if (isGroup(job)) this.write(job, done);
    else job(done);
  }

  private write(group: Group, done: () => void): void {
    if (this.parts.faults.isFull) {
      this.parts.schedule.after(50, () => this.fail('ENOSPC'));
      return;
    }
    if (group.rolls || this.file === null) this.roll(group.firstZxid);
    const file = this.file as unknown as SimFile;
    // Write all records of the group in one call, so that a sector never has a later record without the earlier ones.
    const bytes = new Uint8Array(sizeOf(group));
    let at = 0;
    for (const piece of group.pieces) {
      bytes.set(piece, at);
      at += piece.length;
    }
    file.write(this.end, bytes);
    this.end += bytes.length;
    this.afterSync(() => {
      file.sync();
      this.directory.sync();
      this.zeroAhead(file);
      this.durable = group.lastZxid;
      done();
      this.report({ type: 'flushed', zxid: group.lastZxid });
    });
  }

  private fail(cause: string): void {
    if (this.hasFailed || this.isOver) return;
    this.hasFailed = true;
    this.report({ type: 'diskFailed', reason: { code: 'quoted', text: cause } });
  }

  /**
   * Starts a new log file. The file's contents (header and preallocated zeros) become durable before its directory
   * entry does. The directory is synced together with the first group of records.
   */
  private roll(firstZxid: Zxid): void {
    if (this.file !== null) this.file.truncate(this.end);
    const name = logName(firstZxid);
    // If a snapshot from the leader has replaced the history, a file with this name may exist. Overwrite it, as the
    // real server does.
    const file = this.directory.create(name);
    const header = new ByteWriter(FILE_HEADER_BYTES);
    fileHeader.write(header, { magic: LOG_MAGIC, version: 2, dbId: 0 });
    file.append(header.copy());
    file.sync();
    this.end = FILE_HEADER_BYTES;
    this.file = file;
    this.zeroAhead(file);
  }

  private zeroAhead(file: SimFile): void {
    const { preAllocBytes, isFull } = this.parts.faults;
    if (isFull || file.length - this.end >= preAllocBytes / 2) return;
    file.append(new Uint8Array(preAllocBytes));
    file.sync();
  }
}

function isGroup(job: Group | DiskTask | undefined): job is Group {
  return job !== undefined && typeof job !== 'function';
}

function sizeOf(group: Group): number {
  return group.pieces.reduce((sum, piece) => sum + piece.length, 0);
}
