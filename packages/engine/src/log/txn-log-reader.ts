import { ByteReader, FILE_HEADER_BYTES, fileHeader, LOG_MAGIC, type Zxid } from '@vivarium/jute';
import { LogError } from './log-error.ts';
import {
  i32At,
  isPlausibleLength,
  isRecord,
  judgeTail,
  lastNonZero,
  RECORD_HEAD_BYTES,
  statedSize,
  strandedIn,
  UNSYNCED_LIMIT_BYTES,
} from './log-tail.ts';
import { RECORD_OVERHEAD_BYTES } from './txn-record.ts';

const LOG_VERSION = 2;
const EMPTY = new Uint8Array(0);

/**
 * Called for each entry (TxnHeader, txn, optional digest) in order. The bytes are a view, valid until the
 * call returns.
 */
export type EntryVisitor = (entry: Uint8Array, offset: number) => void;

/** Result of reading a log file. */
export interface LogFileEnd {
  readonly records: number;
  /** Bytes up to the end of the last whole record; the file may be cut here. */
  readonly validBytes: number;
  readonly sizeBytes: number;
  /**
   * Explains why the bytes after `validBytes` can be dropped. Null if the file ends there or only preallocated zeros
   * follow.
   */
  readonly lostWrite: string | null;
  /** Zxids of the complete records behind the damage at `validBytes`; absent if there are none. */
  readonly stranded?: readonly Zxid[];
}

/** Counts the complete records behind a log's damage that a tree at `lastZxid` lacks. */
export function countStranded({ stranded = [] }: Pick<LogFileEnd, 'stranded'>, lastZxid: Zxid): number {
  return stranded.filter((zxid) => zxid > lastZxid).length;
}

/**
 * Reads one log file in chunks of any size. Throws LogError if the file is too damaged to use. An interrupted write at
 * the end of the file is tolerated. Based on Apache's FileTxnLog, but stricter; see `judgeTail`.
 */
export class TxnLogReader {
  private readonly file: string;
  /** Buffered bytes that do not form a complete record yet. The field `start` holds their offset in the file. */
  private rest: Uint8Array = EMPTY;
  private start = 0;
  private sizeBytes = 0;
  private records = 0;
  private headerRead = false;
  /** True once the bytes at `start` failed to parse as a record. The rest of the file is examined only in `finish`. */
  private ended = false;
  /**
   * Number of zero bytes that follow the buffer `rest` in the file. Counted only after parsing has stopped (`ended`).
   */
  private zeros = 0;

  constructor(file: string) {
    this.file = file;
  }

  push(chunk: Uint8Array, visit: EntryVisitor): void {
    this.sizeBytes += chunk.length;
    if (this.ended) {
      this.keepTail(chunk);
      return;
    }
    let bytes = chunk;
    if (this.rest.length > 0) {
      bytes = new Uint8Array(this.rest.length + chunk.length);
      bytes.set(this.rest);
      bytes.set(chunk, this.rest.length);
    }
    const used = this.readRecords(bytes, visit);
    this.start += used;
    if (this.ended) {
      this.rest = EMPTY;
      this.keepTail(bytes.subarray(used));
    } else {
      // Copy: the caller may overwrite the chunk.
      this.rest = bytes.slice(used);
    }
  }

  /** Call at the end of the file. */
  finish(): LogFileEnd {
    if (!this.headerRead) return this.finishWithoutHeader();
    if (!this.ended) {
      const left = this.rest;
      this.rest = EMPTY;
      this.keepTail(left);
    }
    const verdict = judgeTail({
      bytes: this.rest,
      offset: this.start,
      length: this.sizeBytes - this.start,
    });
    if (verdict.type === 'corrupt') throw new LogError('corrupt', this.file, this.start, verdict.reason);
    if (verdict.type === 'padding') return this.end(null);
    const stranded = strandedIn(this.rest);
    return { ...this.end(verdict.reason), ...(stranded.length > 0 && { stranded }) };
  }

  private end(lostWrite: string | null): LogFileEnd {
    return { records: this.records, validBytes: this.start, sizeBytes: this.sizeBytes, lostWrite };
  }

  /** Handles a file whose header was never completely written: the header is all zeros, or the file ends inside it. */
  private finishWithoutHeader(): LogFileEnd {
    if (!this.ended && this.rest.length > 0 && this.rest[0] !== 0) this.checkMagic(this.rest);
    if (lastNonZero(this.rest) !== -1 && (this.ended || this.rest[0] === 0)) {
      throw new LogError('header', this.file, 0, 'this is not a transaction log: the header is missing');
    }
    return this.end(this.sizeBytes === 0 ? null : 'the header was not written');
  }

  private checkMagic(bytes: Uint8Array): void {
    const magic = [0x5a, 0x4b, 0x4c, 0x47];
    if (magic.some((byte, i) => i < bytes.length && bytes[i] !== byte)) {
      throw new LogError(
        'header',
        this.file,
        0,
        'this is not a transaction log: it does not begin with ZKLG',
      );
    }
  }

  private readHeader(bytes: Uint8Array): void {
    const header = fileHeader.read(new ByteReader(bytes));
    if (header.magic !== LOG_MAGIC) this.checkMagic(bytes);
    if (header.version !== LOG_VERSION) {
      throw new LogError('header', this.file, 4, `log version ${header.version} is not ${LOG_VERSION}`);
    }
    this.headerRead = true;
  }

  /** Visits the whole records in `bytes`, which begin at `this.start`. Returns how many bytes they take. */
  private readRecords(bytes: Uint8Array, visit: EntryVisitor): number {
    let at = 0;
    if (!this.headerRead) {
      if (bytes.length < FILE_HEADER_BYTES) return 0;
      if (lastNonZero(bytes.subarray(0, FILE_HEADER_BYTES)) === -1) {
        this.ended = true;
        return 0;
      }
      this.readHeader(bytes);
      at = FILE_HEADER_BYTES;
    }
    while (bytes.length - at >= RECORD_HEAD_BYTES) {
      const length = i32At(bytes, at + 8);
      if (!isPlausibleLength(length)) {
        this.ended = true;
        return at;
      }
      const next = at + RECORD_OVERHEAD_BYTES + length;
      if (next > bytes.length) return at;
      if (!isRecord(bytes, at, length)) {
        this.ended = true;
        return at;
      }
      visit(bytes.subarray(at + RECORD_HEAD_BYTES, next - 1), this.start + at);
      this.records++;
      at = next;
    }
    return at;
  }

  private bufferedMax(): number {
    return (this.headerRead ? statedSize(this.rest) : 0) + 2 * UNSYNCED_LIMIT_BYTES;
  }

  /**
   * Buffers the unparsable end of the file, so that `judgeTail` can tell an interrupted write from corruption. Trailing
   * zeros are counted instead of buffered. Buffering stops twice `UNSYNCED_LIMIT_BYTES` behind the damaged record.
   */
  private keepTail(chunk: Uint8Array): void {
    const last = lastNonZero(chunk);
    if (last === -1 || this.rest.length > this.bufferedMax()) {
      this.zeros += chunk.length;
      return;
    }
    if (this.zeros > UNSYNCED_LIMIT_BYTES && this.headerRead) {
      throw new LogError(
        'corrupt',
        this.file,
        this.start,
        'no valid record here, but data follow far behind',
      );
    }
    const retained = new Uint8Array(this.rest.length + this.zeros + last + 1);
    retained.set(this.rest);
    retained.set(chunk.subarray(0, last + 1), this.rest.length + this.zeros);
    this.rest = retained;
    this.zeros = chunk.length - last - 1;
  }
}
