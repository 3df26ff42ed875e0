import {
  ByteReader,
  counterOf,
  ErrorCode,
  hex64,
  JuteError,
  OpCode,
  parentOf,
  type SessionId,
  type Zxid,
} from '@vivarium/jute';
import { applyTxn } from '../tree/apply-txn.ts';
import { type DataTree, NO_NODE } from '../tree/data-tree.ts';
import { NO_LISTENER } from '../tree/tree-listener.ts';
import { readEntry, type TxnBody, type TxnEntry } from '../tree/txn.ts';
import { LogError } from './log-error.ts';
import { isSuccessor } from './recovery.ts';
import { countStranded, type LogFileEnd } from './txn-log-reader.ts';

/** Offsets in a TxnHeader: the zxid follows the session id and the cxid; the type follows the time. */
const ZXID_OFFSET = 12;
const TYPE_OFFSET = 28;

interface Damage {
  readonly file: string;
  readonly offset: number;
  /** Number of complete records behind it that were not applied. */
  readonly records: number;
  /** True if the server has noted that the damaged record was synced. */
  readonly wasSynced: boolean;
}

/** The start of a log that its server has noted as durable. */
export interface SyncedPart {
  /** Its last transaction. */
  readonly zxid: Zxid;
  /** Its size; 0 if it is unknown. */
  readonly bytes: number;
  /** False if the file may be a copy, which can have been made while that part was still being written. */
  readonly isOriginal: boolean;
}

function durableDamage({ file, offset, records }: Damage, proof: string): LogError {
  const follow =
    records > 1 ? `${records} complete records follow` : `${records || 'no'} complete record follows`;
  const message = `a record is corrupt, and ${follow}; it is not an interrupted write, because ${proof}`;
  return new LogError('corrupt', file, offset, message);
}

/**
 * Replays transaction logs onto the tree and sessions loaded from a snapshot. Transactions that the snapshot already
 * contains are skipped. The remaining zxids must have no gaps. Throws LogError.
 */
export class Replay {
  /** Number of transactions applied, and their size. */
  replayed = 0;
  replayedBytes = 0;
  /**
   * Zxids of unreadable snapshots that replay has not yet found in the log. If a zxid remains after replay, its
   * snapshot was received from another member. The log then has a gap at that zxid, and the entries before the gap may
   * belong to a different history.
   */
  readonly missed = new Set<Zxid>();
  private readonly tree: DataTree;
  private readonly sessions: Map<SessionId, number>;
  private readonly reader = new ByteReader();
  private last: Zxid;
  /** True if there is no snapshot to start from. The logs must then begin with the very first transaction. */
  private readonly isFromLogsAlone: boolean;
  private lastFile = '';
  /** Damage that has cost complete or synced records, if no transaction has been applied since. */
  private damage: Damage | null = null;

  /**
   * `sessions` maps session ids to timeouts in ms. `from` is the zxid of the snapshot, null to build the tree from
   * logs alone.
   */
  constructor(tree: DataTree, sessions: Map<SessionId, number>, from: Zxid | null) {
    this.tree = tree;
    this.sessions = sessions;
    this.last = from ?? (0 as Zxid);
    this.isFromLogsAlone = from === null;
  }

  /** Last zxid that the tree and the sessions include. */
  get lastZxid(): Zxid {
    return this.last;
  }

  /** Applies the next entry of the logs. */
  accept(bytes: Uint8Array, file: string, offset: number): void {
    const zxid = this.reader.reset(bytes, ZXID_OFFSET).i64() as Zxid;
    if (zxid <= this.last) {
      if (this.replayed === 0 || this.isUnnumberedError(bytes, zxid)) return;
      throw new LogError('order', file, offset, `zxid ${hex64(zxid)} comes after ${hex64(this.last)}`);
    }
    if (this.isUnnumberedError(bytes, zxid)) return;
    // A log that goes on with the very next zxid was begun by a server that had dropped the same records at its start.
    if (this.damage !== null && this.damage.records > 0 && zxid !== this.last + 1)
      throw durableDamage(this.damage, 'a later log exists');
    this.damage = null;
    if (!isSuccessor(this.last, zxid)) {
      if (this.isFromLogsAlone && this.replayed === 0) throw this.lacksPast(file, offset, zxid);
      const before = this.lastFile === '' || this.lastFile === file ? '' : ` (end of ${this.lastFile})`;
      const missing = `after ${hex64(this.last)}${before} comes ${hex64(zxid)}`;
      throw new LogError('gap', file, offset, `transactions are missing: ${missing}`);
    }
    const entry = this.parse(bytes, file, offset);
    if (!this.apply(entry)) throw this.lacksPast(file, offset, zxid);
    if (this.missed.size > 0) this.missed.delete(zxid);
    this.last = zxid;
    this.lastFile = file;
    this.replayed++;
    this.replayedBytes += bytes.length;
  }

  /**
   * Call at the end of each log. What looks like an interrupted write there is refused if it proves to be older than
   * the last group commit: by `accept` if a later log has transactions, and by `finish` if it lies in `synced`.
   * Zeros in `synced` are refused too, although they look like padding.
   */
  endLog(file: string, end: LogFileEnd, synced: SyncedPart | null = null): void {
    const records = countStranded(end, this.last);
    const lacksSynced = synced !== null && this.last < synced.zxid;
    // A log that was copied while it grew, or that someone has truncated, also ends early.
    const isEndLost =
      lacksSynced && synced.isOriginal && end.validBytes < synced.bytes && end.sizeBytes >= synced.bytes;
    if (records === 0 && !isEndLost) return;
    const wasSynced = lacksSynced || end.validBytes < (synced?.bytes ?? 0);
    this.damage = { file, offset: end.validBytes, records, wasSynced };
  }

  /** Call after the last log. */
  finish(): void {
    if (this.damage?.wasSynced) throw durableDamage(this.damage, 'the server had already synced it');
  }

  /**
   * Whether this record stands for a request that Apache 3.9 could not parse. Apache logs such a request as an error
   * that has no effect and gets no new zxid. The record repeats the previous zxid, or has counter 0 if the epoch has no
   * transactions yet.
   */
  private isUnnumberedError(bytes: Uint8Array, zxid: Zxid): boolean {
    if (zxid !== this.last && (zxid < this.last || counterOf(zxid) !== 0)) return false;
    return this.reader.reset(bytes, TYPE_OFFSET).i32() === OpCode.error;
  }

  private parse(bytes: Uint8Array, file: string, offset: number): TxnEntry {
    try {
      return readEntry(this.reader.reset(bytes));
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      throw new LogError('malformed', file, offset, `this is no transaction: ${error.message}`);
    }
  }

  /** Applies a transaction. Returns false if it depends on an earlier transaction that the logs lack. */
  private apply({ header, body }: TxnEntry): boolean {
    if (body.type === OpCode.createSession) this.sessions.set(header.sessionId, body.timeoutMs);
    else if (body.type === OpCode.closeSession) this.sessions.delete(header.sessionId);
    const isWhole = !this.isFromLogsAlone || this.isFirstWhereNoneWas(body);
    // A snapshot is written while transactions continue, so it may include transactions after its zxid. Replaying those
    // can fail with NodeExists or NoNode; ignore these errors.
    const { err } = applyTxn(this.tree, header, body, NO_LISTENER);
    return isWhole && !(this.isFromLogsAlone && err === ErrorCode.noNode && needsNode(body));
  }

  /**
   * Returns false if this transaction is a create and shows that an earlier create is missing from the logs.
   * `parentCVersion` counts the creates under the parent, so it must be 1 for the parent's first child in our tree.
   */
  private isFirstWhereNoneWas(body: TxnBody): boolean {
    if (!('parentCVersion' in body) || body.parentCVersion < 0) return true;
    const parent = this.tree.find(parentOf(body.path));
    return parent === NO_NODE || this.tree.storedCversion(parent) > 0 || body.parentCVersion === 1;
  }

  private lacksPast(file: string, offset: number, zxid: Zxid): LogError {
    const message =
      `the logs do not begin with the first transaction: ${hex64(zxid)} follows others that are not there, ` +
      'and a tree built without them would lack data; restore a snapshot';
    return new LogError('noSnapshot', file, offset, message);
  }
}

/**
 * True if a NoNode result of this transaction proves that earlier transactions are missing. False for errors and
 * deletes, which can refer to a missing znode even in a complete history.
 */
function needsNode(body: TxnBody): boolean {
  if (body.type === OpCode.multi) return body.ops.every((op) => op.type !== OpCode.error);
  return body.type !== OpCode.error && body.type !== OpCode.delete && body.type !== OpCode.deleteContainer;
}
