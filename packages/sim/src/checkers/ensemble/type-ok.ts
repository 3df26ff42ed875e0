import type { QuorumView } from '@vivarium/engine';
import type { InvariantChecker } from '../invariant-checker.ts';

/** A member's role and epochs, as the checks last saw them. */
export interface RoleSnapshot {
  readonly isServing: boolean;
  readonly isLeading: boolean;
  readonly epoch: number;
  readonly acceptedEpoch: number;
  /** Server id of the leader; may be this member. */
  readonly leader: number | null;
}

/** Checks invariant I15 (TypeOK): the values that a member reports are consistent, and its epochs never decrease. */
export function checkTypes(
  sid: number,
  view: QuorumView,
  before: RoleSnapshot | undefined,
  checker: InvariantChecker,
): void {
  checker.looked('I15');
  const { state, phase, serving, epoch, acceptedEpoch, leader, leading } = view;
  const isLeading = state === 'leading';
  const broken = [
    epoch > acceptedEpoch && `its epoch ${epoch} is above ${acceptedEpoch}, which it accepted`,
    serving && epoch !== acceptedEpoch && `it serves in epoch ${epoch} and has accepted ${acceptedEpoch}`,
    serving && (state === 'looking' || phase !== 'broadcast') && `it serves while ${state}, in ${phase}`,
    !serving && phase === 'broadcast' && 'it broadcasts and does not serve',
    state === 'looking' && leader !== null && `it is electing but has the leader ${leader}`,
    serving && leader === null && 'it serves without a leader',
    isLeading !== (leader === sid) && `it is ${state} under ${leader}`,
    leading !== null && !isLeading && `it is ${state} and has learners`,
    serving && isLeading && leading === null && 'it leads nobody',
    before !== undefined && epoch < before.epoch && `its epoch fell from ${before.epoch} to ${epoch}`,
    before !== undefined &&
      acceptedEpoch < before.acceptedEpoch &&
      `the epoch that it accepted fell from ${before.acceptedEpoch} to ${acceptedEpoch}`,
  ];
  for (const each of broken) if (each !== false) checker.report('I15', `member ${sid}: ${each}`);
}
