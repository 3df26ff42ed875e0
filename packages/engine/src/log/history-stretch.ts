import type { Zxid } from '@vivarium/jute';
import { logFiles, snapshotFiles } from './file-names.ts';
import { isSuccessor, logsAfter } from './recovery.ts';
import { zxidOfEntry } from './txn-record.ts';

/** A transaction as stored in the log. */
export interface HistoryEntry {
  readonly zxid: Zxid;
  readonly entry: Uint8Array;
}

export interface HistoryRange {
  /**
   * Newest zxid that the learner has. The result starts with the log entry of this zxid. If the log has no such entry,
   * the result starts with the last entry before it.
   */
  readonly from: Zxid;
  /** Zxid of the last durable log entry. Later entries may be only partly written. */
  readonly durable: Zxid;
  /** Size limit of the result. */
  readonly bytesMax: number;
}

/**
 * Collects the transactions that a learner lacks. The caller reads the logs, oldest first, and passes each entry to
 * `take`. The result is empty if it would be too large, if the log starts too late, or if the log may have a gap.
 *
 * A SNAP sync leaves a gap in the log. Within an epoch, the gap shows as a jump in the zxid counter. Between epochs or
 * at the end of the log, the only sign of a gap is a snapshot whose zxid matches no log entry.
 */
export class HistoryStretch {
  private readonly range: HistoryRange;
  private entries: HistoryEntry[] = [];
  private bytes = 0;
  private isUsable: boolean;
  private isOver = false;

  constructor(range: HistoryRange) {
    this.range = range;
    this.isUsable = range.from <= range.durable;
  }

  /** False once no further entry can change the result. */
  get wantsMore(): boolean {
    return this.isUsable && !this.isOver;
  }

  /**
   * Returns the log files to read, in order. The first file may contain the last entry that the learner already has.
   */
  logsIn(names: Iterable<string>): string[] {
    return logsAfter(logFiles(names), (this.range.from - 1) as Zxid).map(({ name }) => name);
  }

  /** Adds a copy of the next log entry. */
  take(entry: Uint8Array): void {
    const { from, durable, bytesMax } = this.range;
    const zxid = zxidOfEntry(entry);
    if (!this.wantsMore || zxid > durable) return;
    this.isOver = zxid === durable;
    const last = this.entries.at(-1);
    if (last !== undefined && zxid <= from) {
      // The learner may already have this entry, so drop the older ones. Only the newest such entry is needed.
      this.entries = [];
      this.bytes = 0;
    } else if (last !== undefined && !isSuccessor(last.zxid, zxid)) this.isUsable = false;
    this.bytes += entry.length;
    this.isUsable &&= this.bytes <= bytesMax;
    if (this.isUsable) this.entries.push({ zxid, entry: entry.slice() });
  }

  /** Returns the collected transactions, or none if they are unusable. `snapshotNames` is used to detect gaps. */
  result(snapshotNames: Iterable<string>): HistoryEntry[] {
    const first = this.entries[0];
    if (!this.isUsable || first === undefined || first.zxid > this.range.from) return [];
    const known = new Set(this.entries.map((each) => each.zxid));
    const jumps = snapshotFiles(snapshotNames).some(({ zxid }) => zxid > first.zxid && !known.has(zxid));
    return jumps ? [] : this.entries;
  }
}
