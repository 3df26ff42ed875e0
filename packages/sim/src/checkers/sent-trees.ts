import { snapshotName } from '@vivarium/engine';
import { hex64, type Zxid } from '@vivarium/jute';
import type { RecoveredDisk } from '../disk/recover.ts';
import type { SimDirectory } from '../disk/sim-directory.ts';
import type { SimFile } from '../disk/sim-file.ts';
import type { InvariantChecker } from './invariant-checker.ts';

interface SentTree {
  readonly zxid: Zxid;
  /** An older file with the same name as the received snapshot, if there was one. */
  readonly earlier: SimFile | undefined;
}

/**
 * Checks crash recovery (invariant I28) for a member that received a snapshot older than the end of its log. Whenever
 * the member crashes, it must recover either that snapshot or the state that it had before. It must never replay its
 * own log on top of the snapshot.
 */
export class SentTrees {
  private readonly checker: InvariantChecker;
  private readonly trees = new Map<number, SentTree>();

  constructor(checker: InvariantChecker) {
    this.checker = checker;
  }

  /** Call when a member starts to store a snapshot from its leader while its own log ends at the zxid `held`. */
  storing(sid: number, zxid: Zxid, held: number, directory: SimDirectory): void {
    if (held > zxid) this.trees.set(sid, { zxid, earlier: directory.find(snapshotName(zxid)) });
  }

  /** Call when the member has truncated its log to the zxid of the received snapshot. */
  cut(sid: number): void {
    this.trees.delete(sid);
  }

  /** Returns true if the member recovered the received snapshot instead of its own, longer history. */
  recovered(sid: number, { lastZxid, snapshot }: RecoveredDisk, directory: SimDirectory): boolean {
    const tree = this.trees.get(sid);
    this.trees.delete(sid);
    if (tree === undefined || snapshot?.zxid !== tree.zxid) return false;
    if (directory.find(snapshot.name) === tree.earlier) return false;
    this.checker.looked('I28');
    if (lastZxid === tree.zxid) return true;
    const where = hex64(tree.zxid);
    this.checker.report('I28', `member ${sid} was sent a tree at ${where} and replayed its own log over it`);
    return false;
  }
}
