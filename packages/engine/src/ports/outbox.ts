import { ByteWriter, epochOf, type SessionId, type Zxid } from '@vivarium/jute';
import type { EventBody, Reason } from '@vivarium/timeline';
import { appendRecord } from '../log/txn-record.ts';
import type { ConnectionId, LinkId, MemberPortName, Ticket } from './input.ts';
import type { Notice } from './notice.ts';

/** Commands for client sockets. The I/O code must run them in order, after it has sent the replies. */
export type ClientOrder =
  /** `expired` is the connection's session if its expiry is the reason. */
  | {
      readonly type: 'close';
      readonly connection: ConnectionId;
      readonly expired?: SessionId;
      readonly reason: Reason;
    }
  /** Stop or resume reading from the socket: back-pressure that keeps queues bounded. */
  | { readonly type: 'pause' | 'resume'; readonly connection: ConnectionId }
  /**
   * Stop reading from the socket until all queued replies are sent. Then pass the input `clientDrained` to the member
   * and resume reading.
   */
  | { readonly type: 'tellDrained'; readonly connection: ConnectionId }
  /**
   * Answer a four-letter command and close the connection. The member lacks some of the data for the answer, so the
   * server code around it must do this.
   */
  | { readonly type: 'fourLetterWord'; readonly connection: ConnectionId; readonly word: string };

/** Records to append to the log and make durable together. The I/O code then reports `flushed` with `lastZxid`. */
export interface LogAppend {
  readonly type: 'append';
  readonly firstZxid: Zxid;
  lastZxid: Zxid;
  /** Complete records with checksums, ready to be written. */
  readonly records: ByteWriter;
}

/** Commands for the disk. The I/O code must run them in order; only a snapshot's later chunks may overtake records. */
export type DiskOrder =
  | QuorumDiskOrder
  | LogAppend
  /** Start a new log file with the next record. */
  | { readonly type: 'roll' }
  /**
   * Store the proposed or the committed configuration of the ensemble. No input reports completion. A failure is not
   * fatal, because the configuration file may be read-only.
   */
  | {
      readonly type: 'storeConfiguration';
      readonly name: 'proposed' | 'committed';
      readonly text: string;
      /** Version of the configuration, a zxid. */
      readonly version: number;
    }
  /**
   * Write a chunk of the snapshot at `zxid`. Answered by `snapshotDrained`, or by `snapshotStored` for the last chunk.
   * The bytes are valid until the member's next step.
   */
  | {
      readonly type: 'snapshotChunk';
      readonly zxid: Zxid;
      readonly bytes: Uint8Array;
      readonly first: boolean;
      readonly last: boolean;
      /**
       * Set only for a leader's snapshot that replaces a longer local history (see `Replacement`). The value is the
       * last zxid of the local history. A `truncate` command follows once the snapshot is stored.
       */
      readonly inPlaceOf?: Zxid;
    };

/** Commands for connections between members. The I/O code must run them in order, before it sends `linkBytes`. */
export type LinkOrder =
  | {
      readonly type: 'dial';
      readonly link: LinkId;
      readonly to: MemberPortName;
      readonly host: string;
      readonly port: number;
      readonly timeoutMs: number;
    }
  /** Close the link after sending what was queued. */
  | { readonly type: 'close'; readonly link: LinkId; readonly reason: Reason }
  /** Open or close the quorum port, which is only open while this member leads. */
  | { readonly type: 'listen'; readonly on: boolean };

/** Disk commands that only ensemble members issue. Each is answered by an input with the same `ticket`. */
export type QuorumDiskOrder =
  /** Store an epoch durably (temporary file, fsync, rename, fsync of the directory); answered by `epochStored`. */
  | {
      readonly type: 'storeEpoch';
      readonly ticket: Ticket;
      readonly name: 'accepted' | 'current';
      readonly epoch: number;
    }
  /** Remove all transactions after `zxid` from disk; answered by `logTruncated`. */
  | { readonly type: 'truncate'; readonly ticket: Ticket; readonly zxid: Zxid }
  /**
   * Read the log entries after `zxid`, oldest first; answered by `logRead`. The answer has no entries if their total
   * size exceeds `bytesMax`.
   */
  | { readonly type: 'readLog'; readonly ticket: Ticket; readonly zxid: Zxid; readonly bytesMax: number };

const REPLY_CAPACITY = 512;
const RECORDS_CAPACITY = 64 * 1024;
/** Largest buffer that is kept for reuse, bytes. The pool holds at most POOL_BYTES_MAX in total. */
const POOLED_CAPACITY_MAX = 256 * 1024;
const POOL_BYTES_MAX = 8 * 1024 * 1024;

/**
 * Collects the I/O commands ("orders") that a member issues while it handles one or more inputs. The member does no I/O
 * itself; the code that runs it (the "host") executes the commands. The host may send replies at once, because the
 * reply to a write is added only after a `flushed` input has confirmed that the write is on disk.
 */
export class Outbox {
  /** Bytes to send to clients, one buffer per connection. The order between connections does not matter. */
  readonly replies = new Map<ConnectionId, ByteWriter>();
  readonly clientOrders: ClientOrder[] = [];
  /** Bytes to send to other members, one buffer per link. */
  readonly linkBytes = new Map<LinkId, ByteWriter>();
  readonly linkOrders: LinkOrder[] = [];
  readonly diskOrders: DiskOrder[] = [];
  readonly notices: Notice[] = [];
  readonly events: EventBody[] = [];
  /** If false, the member does not add timeline events to `events`. */
  eventsWanted = false;
  private readonly pool: ByteWriter[] = [];
  private pooledBytes = 0;
  private spareRecords: ByteWriter | null = null;

  /** True if no commands or bytes are queued. Ignores `notices` and `events`. */
  get isEmpty(): boolean {
    const orders = this.clientOrders.length + this.diskOrders.length + this.linkOrders.length;
    return orders === 0 && this.replies.size === 0 && this.linkBytes.size === 0;
  }

  /** Returns the buffer for bytes to this connection. */
  replyTo(connection: ConnectionId): ByteWriter {
    let writer = this.replies.get(connection);
    if (writer === undefined) {
      writer = this.freshWriter();
      this.replies.set(connection, writer);
    }
    return writer;
  }

  /** Returns the buffer for bytes to this link. */
  sendTo(link: LinkId): ByteWriter {
    let writer = this.linkBytes.get(link);
    if (writer === undefined) {
      writer = this.freshWriter();
      this.linkBytes.set(link, writer);
    }
    return writer;
  }

  private freshWriter(): ByteWriter {
    const writer = this.pool.pop();
    if (writer === undefined) return new ByteWriter(REPLY_CAPACITY);
    this.pooledBytes -= writer.bytes.length;
    return writer;
  }

  /** Returns a buffer to the pool after its bytes were sent. */
  recycle(writer: ByteWriter): void {
    const capacity = writer.bytes.length;
    if (capacity > POOLED_CAPACITY_MAX || this.pooledBytes + capacity > POOL_BYTES_MAX) return;
    this.pooledBytes += capacity;
    this.pool.push(writer.reset());
  }

  /**
   * Keeps the buffer of a `LogAppend` for reuse. Call it once the records have been copied. Only one spare buffer is
   * kept, because handling an input rarely needs more.
   */
  recycleRecords(records: ByteWriter): void {
    if (records.bytes.length <= POOLED_CAPACITY_MAX) this.spareRecords = records.reset();
  }

  /** Appends an entry (header, txn, digest) as a log record. */
  append(zxid: Zxid, entry: Uint8Array): void {
    appendRecord(this.recordsFor(zxid), entry);
  }

  /**
   * Returns the buffer for the log record of `zxid`. The record is added to the last queued `append` command if both
   * belong to the same epoch. A new epoch starts a new command, because the I/O code may have to store the epoch on
   * disk before it writes the epoch's first record.
   */
  recordsFor(zxid: Zxid): ByteWriter {
    const last = this.diskOrders.at(-1);
    if (last?.type === 'append' && epochOf(last.lastZxid) === epochOf(zxid)) {
      last.lastZxid = zxid;
      return last.records;
    }
    const records = this.spareRecords ?? new ByteWriter(RECORDS_CAPACITY);
    this.spareRecords = null;
    this.diskOrders.push({ type: 'append', firstZxid: zxid, lastZxid: zxid, records });
    return records;
  }
}
