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
   * Epoch of the leader whose TRUNC request we could not carry out; null if no TRUNC has failed. We ask that leader for
   * a snapshot (SNAP) instead.
   */
  treeWantedIn: number | null = null;
  private readonly disk: QuorumDisk;
  /**
   * If an election is deferred until the truncation or snapshot installation ends, the reason for it; otherwise null.
   */
  private lookReason: Reason | null = null;
  private ticket: Ticket | null = null;
  /**
   * Zxid after which the log must be truncated once the leader's snapshot is stored; null if nothing must be truncated.
   */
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

  /** Starts installing the leader's snapshot at `zxid`. `held` is the last zxid that this member has on disk. */
  install(zxid: Zxid, held: Zxid): Ticket {
    this.ticket = this.disk.ticket();
    this.excessAfter = held > zxid ? zxid : null;
    return this.ticket;
  }

  /**
   * Called when the leader's snapshot is on disk. Returns true if the installation is complete.
   *
   * If the log has transactions after the snapshot's zxid, starts truncating them and returns false. Otherwise a
   * restart would replay them. They cannot be truncated earlier, because the log is the only durable copy of our data
   * until the snapshot is stored.
   */
  installed(): boolean {
    const { excessAfter } = this;
    if (excessAfter === null) return this.ticket !== null;
    this.excessAfter = null;
    this.disk.truncate(excessAfter);
    return false;
  }

  /**
   * Ends the log truncation or snapshot installation. Returns the id of its disk request (`ticket`). If an election was
   * deferred in the meantime, `lookReason` is the reason for that election.
   */
  end(): { readonly ticket: Ticket | null; readonly lookReason: Reason | null } {
    const { ticket, lookReason } = this;
    this.ticket = null;
    this.lookReason = null;
    return { ticket, lookReason };
  }
}
