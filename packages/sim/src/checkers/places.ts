import type { InvariantId } from '../run/violation.ts';

/**
 * When an invariant is checked. `each step`: during the run, because a violation is not visible afterwards. `end`:
 * after everything has recovered and is idle. `history`: on the clients' records and the final committed log. `unit`:
 * by a unit test, because a simulated run cannot check the invariant, or only in part.
 */
type CheckTiming = 'each step' | 'end' | 'history' | 'unit';

export interface CheckLocation {
  readonly when: CheckTiming;
  /** Path from the root of the repository. */
  readonly file: string;
}

const checker = (when: CheckTiming, file: string): CheckLocation => ({
  when,
  file: `packages/sim/src/checkers/${file}`,
});
const unit = (file: string): CheckLocation => ({ when: 'unit', file });

const committedLog = checker('each step', 'ensemble/committed-log.ts');
const ensemble = checker('each step', 'ensemble/ensemble-checks.ts');
const witness = checker('history', 'witness/witness.ts');
const sessions = checker('history', 'sessions/session-order.ts');
const online: CheckLocation = { when: 'each step', file: 'packages/sim/src/run/online-checks.ts' };
const liveness: CheckLocation = { when: 'end', file: 'packages/sim/src/run/liveness.ts' };

/**
 * Maps each invariant to the source files that check it. For each invariant, a test contains a run that violates it.
 */
export const PLACES: Readonly<Record<InvariantId, readonly [CheckLocation, ...CheckLocation[]]>> = {
  I1: [ensemble],
  I2: [ensemble],
  I3: [committedLog],
  I4: [committedLog],
  I5: [committedLog],
  I6: [committedLog],
  I7: [committedLog],
  I8: [committedLog],
  I9: [committedLog],
  I10: [
    checker('each step', 'ensemble/link-watch.ts'),
    checker('each step', 'ensemble/broadcasts.ts'),
    ensemble,
  ],
  I11: [committedLog],
  I12: [ensemble],
  I13: [committedLog],
  I14: [committedLog],
  I15: [checker('each step', 'ensemble/type-ok.ts'), online],
  I16: [witness],
  I17: [witness, checker('history', 'cycles/cycles.ts')],
  I18: [checker('history', 'witness/real-time.ts'), checker('history', 'cycles/cycles.ts')],
  I19: [
    checker('history', 'witness/synced-reads.ts'),
    checker('history', 'linearizability/search.ts'),
    checker('history', 'witness/real-time.ts'),
  ],
  I20: [sessions, { when: 'each step', file: 'packages/sim/src/client/sim-client.ts' }],
  I21: [sessions, { when: 'each step', file: 'packages/sim/src/client/sim-client.ts' }],
  I22: [
    checker('history', 'witness/watches.ts'),
    checker('history', 'witness/active-watches.ts'),
    unit('packages/engine/test/watch/watch-table.test.ts'),
  ],
  I23: [witness, online, liveness],
  I24: [witness],
  I25: [witness, checker('history', 'cycles/cycles.ts')],
  I26: [witness],
  I27: [witness, liveness],
  I28: [checker('each step', 'recovery.ts'), checker('each step', 'sent-trees.ts')],
  I29: [checker('each step', 'recovery.ts')],
  // A simulated run uses only one kind of ACL. Unit tests cover the other kinds.
  I30: [
    witness,
    unit('packages/engine/test/tree/acl.test.ts'),
    unit('packages/engine/test/pipeline/events.test.ts'),
  ],
  I31: [liveness],
  I32: [checker('each step', 'bounds.ts'), unit('packages/engine/test/fuzz/allocation.test.ts')],
};
