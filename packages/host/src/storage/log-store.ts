import fs from 'node:fs';
import path from 'node:path';
import {
  type DiskOrder,
  type Epochs,
  type LogAppend,
  logName,
  type DiskReport as MemberReport,
  type QuorumDiskOrder,
  type StorageAction,
  type Ticket,
  UNSYNCED_LIMIT_BYTES,
} from '@vivarium/engine';
import { ByteWriter, epochOf, type Zxid } from '@vivarium/jute';
import { rename, syncDirectory } from '@vivarium/platform';
import { EpochFiles } from './epoch-files.ts';
import { LogFile, type LogFileOptions, NEXT_LOG_NAME } from './log-file.ts';
import { readHistory } from './read-history.ts';
import type { Recovered } from './recover-directory.ts';
import { SnapshotStore } from './snapshot-store.ts';
import { diskReason, isDiskFull } from './storage-error.ts';
import type { SyncedPosition } from './synced-note.ts';
import { type Rebuild, truncateDirectory } from './truncate-directory.ts';

type Failure = Extract<MemberReport, { readonly type: 'diskFailed' | 'snapshotFailed' }>;

/** Result of a disk operation. `isFull` is true if it failed because the disk is full, which may be temporary. */
export type DiskResult = Exclude<MemberReport, Failure> | (Failure & { readonly isFull: boolean });

export interface LogStoreOptions extends LogFileOptions {
  /** The `version-2` folders for snapshots and for logs; the same folder unless dataLogDir is set. */
  readonly snapshotDirectory: string;
  readonly logDirectory: string;
  /** The accepted and the current epoch at startup; null for a standalone server. */
  readonly epochs: Epochs | null;
  /** Last zxid in the files. */
  readonly lastZxid: Zxid;
  /** Recovers the directory after a truncation and prepares it for writing. */
  readonly recover: () => Promise<Recovered>;
  readonly rebuild: Rebuild;
  /** Start a new file when the current one is larger than this; 0 = never. */
  readonly logSizeLimitBytes: number;
  /** Stores the configuration of the ensemble. Must not reject. */
  readonly storeConfiguration?: ((order: StoreConfiguration) => Promise<void>) | undefined;
  /** Receives the results of disk operations. Never called synchronously from `execute`. */
  readonly report: (report: DiskResult) => void;
  /** Called after each group commit with its duration in ms and its size. */
  readonly synced?: ((elapsedMs: number, bytes: number) => void) | undefined;
  /** Called after each group commit that has synced the log up to the end of a record. */
  readonly advanced?: (position: SyncedPosition) => void;
}

type StoreConfiguration = Extract<DiskOrder, { type: 'storeConfiguration' }>;

/** A batch of log records that are written and synced together (group commit). */
interface Group {
  readonly bytes: ByteWriter;
  firstZxid: Zxid;
  /** Zxid to acknowledge when the group is durable; null if the last record continues in a later group. */
  lastZxid: Zxid | null;
  /** True if these records start a new log file. */
  readonly rolls: boolean;
}

/** A disk operation, such as a truncation, that runs between two group commits. No records are written meanwhile. */
interface DiskTask {
  readonly what: StorageAction;
  readonly run: () => Promise<void>;
}

const FIRST_BUFFER_BYTES = 64 * 1024;
/** Reuse an enlarged write buffer only while batches of records fill at least this fraction of it. */
const FILLED_SHARE_MIN = 1 / 8;
const SPARES_MAX = 8;
/** Start a new group commit at this size, so that earlier writes are acknowledged while later ones are written. */
const FULL_GROUP_BYTES = 896 * 1024;

/**
 * Executes a member's disk operations. Runs one sync at a time; records that arrive meanwhile form the next group
 * commit. After a failure it writes nothing more and reports nothing more as durable: a failed sync cannot be repeated,
 * because the kernel has dropped the pages that it could not write.
 */
export class LogStore {
  private readonly options: LogStoreOptions;
  private readonly snapshots: SnapshotStore;
  private readonly queue: (Group | DiskTask)[] = [];
  private readonly epochs: EpochFiles | null;
  /** The newest epoch whose transactions may be written. */
  private epoch: number;
  /** Last durable zxid. */
  private durable: Zxid;
  private readonly spares: ByteWriter[] = [];
  private current: LogFile | null = null;
  private currentPath = '';
  private next: Promise<LogFile>;
  private writing = false;
  private rollWanted = false;
  /** True if the last group commit wrote only part of its last record. */
  private isMidRecord = false;
  private hasFailed = false;
  /** True if a disk operation failed because the disk is full. */
  private isFull = false;
  private isClosed = false;
  private whenIdle: (() => void)[] = [];

  constructor(options: LogStoreOptions) {
    this.options = options;
    const { epochs } = options;
    this.epochs = epochs === null ? null : new EpochFiles(options.snapshotDirectory, epochs.current);
    this.epoch = epochs?.current ?? Number.POSITIVE_INFINITY;
    this.durable = options.lastZxid;
    this.snapshots = new SnapshotStore(options.snapshotDirectory, options.report, async (zxid) => {
      await this.epochs?.claim(epochOf(zxid));
    });
    this.next = this.prepareNext();
  }

  /** False once a disk operation has failed. */
  get isSound(): boolean {
    return !this.hasFailed;
  }

  /** Queues disk operations. The caller may reuse the buffers of records and chunks as soon as this returns. */
  execute(orders: readonly DiskOrder[]): void {
    if (this.isClosed) return;
    for (const order of orders) {
      if (order.type === 'append') this.append(order);
      else if (order.type === 'roll') this.rollWanted = true;
      else if (order.type === 'snapshotChunk') this.snapshots.execute(order);
      else if (order.type === 'storeConfiguration')
        this.queue.push({ what: 'storeEpoch', run: async () => this.options.storeConfiguration?.(order) });
      else if (!this.hasFailed) this.run(order);
    }
    this.pump();
  }

  private run(order: QuorumDiskOrder): void {
    const { ticket } = order;
    if (order.type === 'storeEpoch') {
      this.queue.push({ what: 'storeEpoch', run: () => this.storeEpoch(order) });
    } else if (order.type === 'truncate') {
      this.queue.push({ what: 'cutLog', run: () => this.truncate(ticket, order.zxid) });
    } else {
      // Queue the read, so that it starts after all earlier disk operations. Later operations do not wait for it.
      this.queue.push({
        what: 'readLog',
        run: async () => {
          void this.readLog(order);
        },
      });
    }
  }

  private async storeEpoch({ ticket, name, epoch }: Extract<QuorumDiskOrder, { type: 'storeEpoch' }>) {
    await this.ensembleFiles().store(name, epoch);
    if (name === 'current') this.epoch = Math.max(this.epoch, epoch);
    this.options.report({ type: 'epochStored', ticket });
  }

  /** Reads transactions for a learner. If they are unreadable, the learner gets the whole tree instead. */
  private async readLog({ ticket, zxid, bytesMax }: Extract<QuorumDiskOrder, { type: 'readLog' }>) {
    const range = { from: zxid, durable: this.durable, bytesMax };
    const entries = await readHistory(this.options, range).catch(() => []);
    if (!this.hasFailed) this.options.report({ type: 'logRead', ticket, entries });
  }

  private async truncate(ticket: Ticket, zxid: Zxid): Promise<void> {
    await this.snapshots.close();
    await this.closeFiles();
    await truncateDirectory(this.options, zxid, this.options.rebuild);
    const recovered = await this.options.recover();
    this.durable = recovered.lastZxid;
    this.rollWanted = false;
    this.next = this.prepareNext();
    this.options.report({ type: 'logTruncated', ticket, recovered });
  }

  private ensembleFiles(): EpochFiles {
    if (this.epochs === null) throw new Error('a standalone member has no epochs');
    return this.epochs;
  }

  /** Resolves when all queued writes are durable (or have failed) and the files are closed. */
  async close(): Promise<void> {
    this.isClosed = true;
    if (this.writing || this.queue.length > 0) {
      await new Promise<void>((resolve) => this.whenIdle.push(resolve));
    }
    await this.snapshots.close();
    await this.closeFiles();
  }

  private async closeFiles(): Promise<void> {
    const { current } = this;
    this.current = null;
    if (current !== null) {
      await new Promise<void>((resolve) => {
        if (this.isFull) current.closeAtDurable(() => resolve());
        else if (this.hasFailed) current.abandon(() => resolve());
        else current.close(() => resolve());
      });
    }
    const next = await this.next.catch(() => null);
    if (next !== null) await new Promise<void>((resolve) => next.close(() => resolve()));
    await fs.promises.rm(path.join(this.options.logDirectory, NEXT_LOG_NAME), { force: true });
  }

  private append(order: LogAppend): void {
    if (this.hasFailed) return;
    this.claimEpoch(epochOf(order.lastZxid));
    const bytes = order.records.view();
    let at = 0;
    while (at < bytes.length) {
      const group = this.groupToFill(order.firstZxid);
      const room = UNSYNCED_LIMIT_BYTES - group.bytes.length;
      group.bytes.raw(bytes.subarray(at, at + room));
      at += room;
      group.lastZxid = at < bytes.length ? null : order.lastZxid;
    }
  }

  /** Stores a new epoch on disk before any transaction of that epoch is written; see `EpochFiles`. */
  private claimEpoch(epoch: number): void {
    if (epoch <= this.epoch) return;
    this.epoch = epoch;
    this.queue.push({ what: 'storeEpoch', run: () => this.ensembleFiles().claim(epoch) });
  }

  /**
   * Returns the group commit to add records to: the last one in the queue, or a new one. It is never the group that is
   * being written, because that group has already left the queue.
   */
  private groupToFill(firstZxid: Zxid): Group {
    const last = this.queue.at(-1);
    if (last !== undefined && !this.rollWanted && !('run' in last) && last.bytes.length < FULL_GROUP_BYTES)
      return last;
    const bytes = this.spares.pop() ?? new ByteWriter(FIRST_BUFFER_BYTES);
    const group: Group = { bytes, firstZxid, lastZxid: null, rolls: this.rollWanted };
    this.rollWanted = false;
    this.queue.push(group);
    return group;
  }

  private pump(): void {
    if (this.writing || this.hasFailed) return;
    const group = this.queue.shift();
    if (group === undefined) {
      for (const resolve of this.whenIdle.splice(0)) resolve();
      return;
    }
    this.writing = true;
    if ('run' in group) {
      this.runErrand(group);
      return;
    }
    const { current } = this;
    if (current === null || group.rolls || this.isTooLarge(current)) this.startFile(group);
    else this.write(current, group);
  }

  private runErrand({ what, run }: DiskTask): void {
    run().then(
      () => {
        this.writing = false;
        this.pump();
      },
      (error) => this.fail(what, this.options.logDirectory, error),
    );
  }

  /** True if the log should continue in a new file. Never true inside a record. */
  private isTooLarge(file: LogFile): boolean {
    const limit = this.options.logSizeLimitBytes;
    return limit > 0 && file.sizeBytes > limit && !this.isMidRecord;
  }

  private write(file: LogFile, group: Group): void {
    const startMs = performance.now();
    file.append(group.bytes.view(), (error) => {
      if (error !== null) {
        this.fail('writeLog', this.currentPath, error);
        return;
      }
      this.writing = false;
      this.isMidRecord = group.lastZxid === null;
      this.options.synced?.(performance.now() - startMs, group.bytes.length);
      if (this.spares.length < SPARES_MAX && isWorthKeeping(group.bytes))
        this.spares.push(group.bytes.reset());
      if (group.lastZxid !== null && this.options.forceSync)
        this.options.advanced?.({ zxid: group.lastZxid, file: this.currentPath, bytes: file.sizeBytes });
      // Start the next write before reporting `flushed`, so that the disk works while the member handles the report.
      if (group.lastZxid !== null) this.durable = group.lastZxid;
      this.pump();
      if (group.lastZxid !== null) this.options.report({ type: 'flushed', zxid: group.lastZxid });
    });
  }

  /** Starts a new log file with `group`. The prepared file is durably renamed before any record is acknowledged. */
  private startFile(group: Group): void {
    const { logDirectory } = this.options;
    const name = path.join(logDirectory, logName(group.firstZxid));
    const old = this.current;
    const oldPath = this.currentPath;
    this.becomeCurrent(name).then(
      (file) => {
        this.current = file;
        this.currentPath = name;
        this.write(file, group);
        old?.close((error) => {
          if (error !== null) this.fail('closeLog', oldPath, error);
        });
      },
      (error) => this.fail('createLog', name, error),
    );
  }

  private async becomeCurrent(name: string): Promise<LogFile> {
    const file = await this.next;
    // Never overwrite a log. Recovery leaves no file with this name, so an existing one holds unknown records.
    if (fs.existsSync(name)) throw Object.assign(new Error('the file already exists'), { code: 'EEXIST' });
    await rename(path.join(this.options.logDirectory, NEXT_LOG_NAME), name);
    if (this.options.forceSync) await syncDirectory(this.options.logDirectory);
    this.next = this.prepareNext();
    return file;
  }

  private prepareNext(): Promise<LogFile> {
    const next = LogFile.prepare(this.options.logDirectory, this.options);
    // Avoid an unhandled rejection. A failure is reported when `becomeCurrent` awaits the file.
    next.catch(() => {});
    return next;
  }

  private fail(what: StorageAction, file: string, error: unknown): void {
    if (this.hasFailed) return;
    this.hasFailed = true;
    this.isFull = isDiskFull(error);
    this.writing = false;
    this.queue.length = 0;
    for (const resolve of this.whenIdle.splice(0)) resolve();
    this.options.report({
      type: 'diskFailed',
      reason: diskReason(what, file, error),
      isFull: this.isFull,
    });
  }
}

/**
 * True if a write buffer is worth reusing. Allocating and growing a new large buffer takes time, but keeping a large
 * buffer that stays mostly empty wastes memory.
 */
function isWorthKeeping({ bytes, length }: ByteWriter): boolean {
  return bytes.length <= FIRST_BUFFER_BYTES || length >= bytes.length * FILLED_SHARE_MIN;
}
