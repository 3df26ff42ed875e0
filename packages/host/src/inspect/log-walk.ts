import type { Problem } from './problem.ts';
import type { LogFlaw, LogScan, Run } from './scan-types.ts';
import { epochIn, highestBetween, missingUpTo } from './zxid-order.ts';

/** After these flaws Apache goes on with the next log, as if this one had ended. */
export const ENDS_FILE: readonly LogFlaw['kind'][] = ['torn', 'hole', 'short'];

export function problemOf(log: LogScan, flaw: LogFlaw): Problem {
  return { ...flaw, kind: `log-${flaw.kind}`, file: log.path, effect: 'none' };
}

/** Returns the logs that Apache opens after a snapshot: those with a later name, and always one before them. */
export function logsRead(logs: readonly LogScan[], snapshot: number): LogScan[] {
  const newestFirst = logs.toSorted((a, b) => b.zxid - a.zxid);
  const before = newestFirst.findIndex(({ zxid }) => zxid <= snapshot);
  return newestFirst.slice(0, before === -1 ? undefined : before + 1).reverse();
}

/**
 * Follows Apache through the logs after a snapshot. Source: its FileTxnLog.FileTxnIterator, and
 * ZKDatabase.addCommittedProposal for gaps. It goes on after a fault that stops Apache, to find the others too.
 */
export class LogWalk {
  readonly problems: Problem[] = [];
  /** Zxid of the last transaction that Apache applies. */
  last: number;
  /** Zxids that once existed. */
  readonly #known: number[];
  #isReplaying = false;
  /** The first flaw since the last applied transaction. It is the cause of a gap that follows. */
  #cause: Problem | null = null;

  constructor(snapshot: number, known: readonly number[]) {
    this.last = snapshot;
    this.#known = [...known];
  }

  read(log: LogScan, isNewest: boolean): void {
    let hasEnded = false;
    for (const part of log.parts) {
      if (part.kind === 'run') {
        if (hasEnded) this.#known.push(part.last.zxid);
        else this.#apply(log, part);
        continue;
      }
      const problem = problemOf(log, part);
      this.problems.push(problem);
      if (hasEnded || this.#isHarmless(part, isNewest)) continue;
      hasEnded = ENDS_FILE.includes(part.kind);
      if (!hasEnded) problem.effect = 'stops';
      if (this.#cause === null || !hasEnded) this.#cause = problem;
    }
  }

  /** Returns the zxids that are missing after the last applied one, unless a flaw in the logs explains them. */
  finish(): Problem['missing'] {
    const upTo = highestBetween(this.last, Number.POSITIVE_INFINITY, this.#known);
    const missing = upTo === null ? undefined : { after: this.last, upTo };
    if (this.#cause === null) return missing;
    if (missing !== undefined) this.#cause.missing = missing;
    if (this.#cause.effect === 'stops') return undefined;
    if (missing !== undefined) this.#cause.effect = 'loses';
    // A record that the snapshot contains is not missed.
    else if ((this.#cause.previous?.zxid ?? this.last) >= this.last) this.#cause.effect = 'drops';
    return undefined;
  }

  #isHarmless({ kind, txn }: LogFlaw, isNewest: boolean): boolean {
    if (kind === 'empty') return isNewest;
    return kind === 'path' && !this.#isReplaying && (txn?.zxid ?? 0) <= this.last;
  }

  #apply(log: LogScan, { first, last, byte }: Run): void {
    const place = { file: log.path, byte };
    if (this.#isReplaying && first.zxid < this.last)
      this.problems.push({ kind: 'order', effect: 'risks', ...place, txn: first, needed: this.last });
    if (last.zxid <= this.last) return;
    const upTo = missingUpTo(this.last, first.zxid, this.#known);
    if (upTo !== null) {
      // Apache notices a gap only between two replayed transactions of one epoch.
      const isRefused = this.#isReplaying && epochIn(first.zxid) <= epochIn(this.last);
      const problem: Problem = this.#cause ?? { kind: 'gap', effect: 'none', ...place };
      if (problem !== this.#cause) this.problems.push(problem);
      problem.missing = { after: this.last, upTo };
      if (problem.effect !== 'stops') problem.effect = isRefused ? 'stops' : 'loses';
    }
    this.#isReplaying = true;
    this.#cause = null;
    this.last = last.zxid;
  }
}
