import { epochOf, type Zxid } from '@vivarium/jute';

/**
 * Counts the transactions that the leader has committed during one connection of the tap, and that the tap has not
 * applied. The leader holds them in its heap, also while it still sends its tree or its log.
 */
export class TapBacklog {
  private first = 0;
  private newest = 0;

  /** Records that the ensemble has committed `zxid`. */
  report(zxid: number): void {
    if (zxid <= this.newest) return;
    if (epochOf(zxid as Zxid) !== epochOf(this.newest as Zxid)) this.first = zxid;
    this.newest = zxid;
  }

  after(applied: number): number {
    return Math.max(0, this.newest - Math.max(this.first, applied));
  }
}
