import type { Zxid } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { Ticket } from '../ports/input.ts';
import type { QuorumDisk } from './quorum-disk.ts';

/**
 * Tracks a running log truncation or snapshot installation. Until it finishes, memory and disk differ, so this member
 * must not report its history to others.
 */
export class HistoryChange {
  /**
   * Epoch of the leader whose TRUNC we could not carry out; null if that never happened. We ask that leader for a SNAP
   * instead.
   */
  treeWantedIn: number | null = null;
  private readonly disk: QuorumDisk;
  /** Reason for the election that is deferred until this change ends; null if there is none. */
  private lookReason: Reason | null = null;
  private ticket: Ticket | null = null;
  /** Zxid of the snapshot being installed if the log has later transactions to truncate; otherwise null. */
  private excessAfter: Zxid | null = null;

  constructor(disk: QuorumDisk) {
    this.disk = disk;
  }

  /** Defers an election while a truncation or snapshot installation is running. Returns true if it was deferred. */
  defers(lookReason: Reason): boolean {
    if (this.ticket === null) return false;
    this.lookReason = lookReason;
    return true;
  }

  cut(zxid: Zxid): Ticket {
    this.ticket = this.disk.truncate(zxid);
    return this.ticket;
  }

  /** Starts installing the leader's snapshot at `zxid`. `held` is the last zxid of our history on disk. */
  install(zxid: Zxid, held: Zxid): Ticket {
    this.ticket = this.disk.ticket();
    this.excessAfter = held > zxid ? zxid : null;
    return this.ticket;
  }

  /**
   * Called when the snapshot is on disk; returns true if the installation is complete. If the log has transactions
   * after the snapshot's zxid, starts truncating them, because a restart would replay them. They cannot be truncated
   * earlier: until now, the old history was the only durable copy of our data.
   */
  installed(): boolean {
    const { excessAfter } = this;
    if (excessAfter === null) return this.ticket !== null;
    this.excessAfter = null;
    this.disk.truncate(excessAfter);
    return false;
  }

  /** Ends the truncation or installation. Returns its disk request id, and the reason for any deferred election. */
  end(): { readonly ticket: Ticket | null; readonly lookReason: Reason | null } {
    const { ticket, lookReason } = this;
    this.ticket = null;
    this.lookReason = null;
    return { ticket, lookReason };
  }
}
