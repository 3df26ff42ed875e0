import fs from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { ByteWriter, FILE_HEADER_BYTES, fileHeader, LOG_MAGIC } from '@vivarium/jute';
import { syncedWriteFlag } from '@vivarium/platform';
import { isDiskFull } from './storage-error.ts';

/** Preallocation writes and syncs zeros in chunks of this size, so that it never delays a group commit for long. */
const ZERO_PIECE_BYTES = 1024 * 1024;
/**
 * Maximum preallocated space after the last record. A file with few writes preallocates less. Zeros that are left when
 * the log continues in a new file were written for nothing, and a log of small records ends at about 10 MiB.
 */
const ZERO_WINDOW_BYTES_MAX = 4 * 1024 * 1024;
const ZEROS = new Uint8Array(ZERO_PIECE_BYTES);
/** File name of the next log while it is prepared ahead of use. Apache does not recognise this name as a log. */
export const NEXT_LOG_NAME = 'vivarium-next-log';

export type WriteCallback = (error: Error | null) => void;

/** Options for writing log files. */
export interface LogFileOptions {
  /** Maximum number of bytes to preallocate; 0 disables preallocation. */
  readonly preAllocBytes: number;
  /**
   * If false, the operating system decides when to write, and a crash of the machine can lose acknowledged
   * writes.
   */
  readonly forceSync: boolean;
}

/**
 * A transaction log file that is being written, preallocated with zeros. The zeros are durable before records overwrite
 * them, so a group commit only writes data in place and need not wait for the file system's journal.
 */
export class LogFile {
  private readonly fd: number;
  private readonly zeroFd: number;
  private readonly options: LogFileOptions;
  private readonly isWriteSynced: boolean;
  private readonly windowMax: number;
  private window: number;
  /** Offset of the next record. */
  private end = FILE_HEADER_BYTES;
  /** Offset up to which the records are durable. */
  private durableEnd = FILE_HEADER_BYTES;
  /** Offset at which the preallocated zeros end. */
  private zeroEnd = FILE_HEADER_BYTES;
  private zeroing = false;
  private zeroFailure: Error | null = null;
  private isZeroingOver = false;
  private whenZeroed: (() => void)[] = [];

  private constructor(fd: number, zeroFd: number, options: LogFileOptions) {
    this.fd = fd;
    this.zeroFd = zeroFd;
    this.options = options;
    this.isWriteSynced = syncedWriteFlag() !== 0 && options.forceSync;
    this.windowMax = Math.min(options.preAllocBytes, ZERO_WINDOW_BYTES_MAX);
    this.window = Math.min(this.windowMax, ZERO_PIECE_BYTES);
  }

  /** Creates a file named `NEXT_LOG_NAME` with a durable header; `LogStore.becomeCurrent` renames it. */
  static async prepare(directory: string, options: LogFileOptions): Promise<LogFile> {
    const file = path.join(directory, NEXT_LOG_NAME);
    const { O_WRONLY, O_CREAT, O_TRUNC } = fs.constants;
    const created = await open(file, O_WRONLY | O_CREAT | O_TRUNC, 0o644);
    try {
      const header = new ByteWriter(FILE_HEADER_BYTES);
      fileHeader.write(header, { magic: LOG_MAGIC, version: 2, dbId: 0 });
      await created.write(header.view(), 0, FILE_HEADER_BYTES, 0);
      if (options.forceSync) await created.sync();
    } finally {
      await created.close();
    }
    // A synced write saves a separate sync call in the thread pool.
    const synced = options.forceSync ? syncedWriteFlag() : 0;
    const fd = fs.openSync(file, O_WRONLY | synced);
    const log = new LogFile(fd, fs.openSync(file, O_WRONLY), options);
    log.zeroAhead();
    return log;
  }

  /** Size up to the end of the last record. */
  get sizeBytes(): number {
    return this.end;
  }

  /**
   * Appends bytes and makes them durable. Do not append again until `done` is called. If the system writes only part of
   * the bytes, writes the rest; a failed write is not retried.
   */
  append(bytes: Uint8Array, done: WriteCallback): void {
    const failure = this.zeroFailure;
    if (failure !== null) {
      // Always call back asynchronously, so that results are reported in order.
      queueMicrotask(() => done(failure));
      return;
    }
    const to = this.end + bytes.length;
    if (to > this.zeroEnd) {
      // Wait for a running preallocation, whose zeros could otherwise overwrite these records.
      if (this.zeroing) {
        this.whenZeroed.push(() => this.append(bytes, done));
        return;
      }
      this.zeroEnd = to;
    }
    this.writeFrom(bytes, 0, (error) => {
      if (error === null) this.durableEnd = this.end;
      done(error);
    });
    this.zeroAhead();
  }

  /** Removes the zeros after the last record and closes the file. */
  close(done: WriteCallback): void {
    this.cutAndClose(() => this.end, done);
  }

  /**
   * After a write failed for lack of space, truncates the file to its durable records and closes it. The removed bytes
   * were never acknowledged. If they stayed, a recovery before the next reboot could read them from the page cache
   * although they are not on the disk.
   */
  closeAtDurable(done: WriteCallback): void {
    this.cutAndClose(() => this.durableEnd, done);
  }

  /** Closes the file without any change, because after a failure the content of the disk is unknown. */
  abandon(done: WriteCallback): void {
    if (this.zeroing) {
      this.whenZeroed.push(() => this.abandon(done));
      return;
    }
    this.isZeroingOver = true;
    this.closeBoth(done);
  }

  private cutAndClose(end: () => number, done: WriteCallback): void {
    if (this.zeroing) {
      this.whenZeroed.push(() => this.cutAndClose(end, done));
      return;
    }
    this.isZeroingOver = true;
    fs.ftruncate(this.zeroFd, end(), (cut) => this.closeBoth((error) => done(cut ?? error)));
  }

  private closeBoth(done: WriteCallback): void {
    fs.close(this.zeroFd, (first) => fs.close(this.fd, (second) => done(first ?? second)));
  }

  private writeFrom(bytes: Uint8Array, from: number, done: WriteCallback): void {
    fs.write(this.fd, bytes, from, bytes.length - from, this.end, (error, written) => {
      if (error !== null) {
        done(error);
        return;
      }
      this.end += written;
      if (from + written < bytes.length) this.writeFrom(bytes, from + written, done);
      else if (this.isWriteSynced || !this.options.forceSync) done(null);
      else fs.fdatasync(this.fd, done);
    });
  }

  /**
   * Preallocates more zeros once fewer than half of `window` bytes are left after the last record. Each refill doubles
   * `window`, up to `windowMax`.
   */
  private zeroAhead(): void {
    if (this.zeroing || this.isZeroingOver) return;
    if (this.zeroEnd - this.end >= this.window / 2) return;
    if (this.end > FILE_HEADER_BYTES) this.window = Math.min(this.window * 2, this.windowMax);
    this.zeroing = true;
    this.zeroPiece();
  }

  private zeroPiece(): void {
    const from = this.zeroEnd;
    const length = Math.min(ZERO_PIECE_BYTES, this.end + this.window - from);
    if (length <= 0) {
      this.endZeroing();
      return;
    }
    fs.write(this.zeroFd, ZEROS, 0, length, from, (error, written) => {
      if (error !== null) {
        this.failZeroing(error);
        return;
      }
      fs.fdatasync(this.zeroFd, (failed) => {
        if (failed !== null) {
          this.failZeroing(failed);
          return;
        }
        this.zeroEnd = from + written;
        if (this.whenZeroed.length > 0) this.endZeroing();
        else this.zeroPiece();
      });
    });
  }

  /**
   * Stops preallocating after an error. Any error except a full disk also fails the next append. After a full disk, the
   * append is still attempted, because there may be enough space for the records.
   */
  private failZeroing(error: NodeJS.ErrnoException): void {
    this.isZeroingOver = true;
    if (!isDiskFull(error)) this.zeroFailure = error;
    this.endZeroing();
  }

  private endZeroing(): void {
    this.zeroing = false;
    const waiting = this.whenZeroed;
    this.whenZeroed = [];
    for (const proceed of waiting) proceed();
  }
}
