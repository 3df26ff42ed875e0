import type { TxnEntry } from '@vivarium/engine';
import { isRead } from '../history/call.ts';
import type { Operation, RunHistory } from '../history/history.ts';
import { checkCycles } from './cycles/cycles.ts';
import type { InvariantChecker } from './invariant-checker.ts';
import { registerHistories } from './linearizability/register.ts';
import { search } from './linearizability/search.ts';
import { checkSessionOrder } from './sessions/session-order.ts';
import { checkRealTime } from './witness/real-time.ts';
import { checkSyncedReads, syncedReads } from './witness/synced-reads.ts';
import { checkWatches } from './witness/watches.ts';
import { type TreeHashSample, witness } from './witness/witness.ts';

const SEARCH_STEPS_MAX = 400_000;

export interface RunEvidence {
  readonly history: RunHistory;
  /** The committed transaction log at the end of the run, in zxid order. */
  readonly entries: readonly TxnEntry[];
  readonly sightings: readonly TreeHashSample[];
  /**
   * True for a standalone member, whose reads are all linearizable. In an ensemble, a read is linearizable only after a
   * sync.
   */
  readonly isAlone: boolean;
}

export interface Searches {
  readonly keys: number;
  /** Number of linearizability searches that were aborted. If any were, the run is inconclusive, not passed. */
  readonly timeouts: number;
}

/** Runs all checks on the recorded client operations. Some of them compare the operations with the committed log. */
export function checkClientHistory(
  { history, entries, sightings, isAlone }: RunEvidence,
  checker: InvariantChecker,
): Searches {
  const { operations } = history;
  const effects = witness({ operations, entries, sightings, checker });
  checkRealTime(operations, isAlone, checker);
  if (!isAlone) checkSyncedReads(operations, checker);
  for (const session of history.sessions.values()) {
    checkSessionOrder(session, checker);
    checkWatches(session, effects, checker);
  }
  checkCycles(operations, isAlone, checker);
  return searchAll(operations, isAlone, checker);
}

function searchAll(operations: readonly Operation[], isAlone: boolean, checker: InvariantChecker): Searches {
  const searched = isAlone
    ? operations
    : [...operations.filter(({ call }) => !isRead(call)), ...syncedReads(operations)];
  const histories = registerHistories(searched, (path) => /^\/r\d+$/.test(path));
  let timeouts = 0;
  for (const [path, history] of histories) {
    const verdict = search(history, SEARCH_STEPS_MAX);
    checker.looked('I19');
    if (verdict === 'timeout') timeouts++;
    if (verdict === 'violation') checker.report('I19', `the history of ${path} is not that of a register`);
  }
  return { keys: histories.size, timeouts };
}
