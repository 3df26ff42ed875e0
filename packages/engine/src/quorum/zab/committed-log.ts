import { counterOf, type Zxid } from '@vivarium/jute';
import type { LoggedEntry } from '../../ports/logged-entry.ts';
import { RingQueue } from '../../ports/ring-queue.ts';

/** Most entries to keep. Source: Apache's commitLogCount. */
const COMMITTED_LOG_MAX = 500;

/** Cache of the latest committed transactions, oldest first. Used to sync learners that were briefly disconnected. */
export class CommittedLog {
  private readonly entries = new RingQueue<LoggedEntry>();

  add(zxid: Zxid, entry: Uint8Array): void {
    const last = this.entries.peekLast();
    if (last !== undefined && zxid !== last.zxid + 1 && counterOf(zxid) !== 1) {
      throw new Error(`history has a hole between 0x${last.zxid.toString(16)} and 0x${zxid.toString(16)}`);
    }
    this.entries.push({ zxid, entry });
    if (this.entries.length > COMMITTED_LOG_MAX) this.entries.shift();
  }

  clear(): void {
    this.entries.clear();
  }

  /** Returns the entries after `zxid`, oldest first. */
  after(zxid: Zxid): LoggedEntry[] {
    return [...this.entries].filter((each) => each.zxid > zxid);
  }

  zxids(): Zxid[] {
    return [...this.entries].map((each) => each.zxid);
  }
}
