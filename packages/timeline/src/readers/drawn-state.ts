import { type MemberState, type StateName, type StateReason, stateName } from '../model/condition.ts';
import type { Mode } from '../model/event.ts';
import type { LanePhase } from '../model/failover.ts';

/** A member's state as it is drawn and named: its mode while it serves, and as much of the reason as is known. */
export type DrawnState = Mode | Exclude<StateName, 'serving'> | 'discovery' | 'syncing' | 'isolated';

export interface StateFacts {
  readonly state: MemberState;
  readonly reason?: StateReason | undefined;
  readonly phase?: LanePhase | null | undefined;
  readonly mode?: Mode | null | undefined;
}

/** Returns `looking` only for a member that is known to vote. */
export function drawnState({ state, reason, phase, mode }: StateFacts): DrawnState {
  const name = stateName({ state, reason });
  if (name !== 'serving' && name !== 'notServing') return name;
  if (reason === 'readOnly') return 'read-only';
  if (state === 'serving') {
    // A leader of an earlier epoch must not be drawn beside its successor.
    const isReplaced = mode === 'leader' && reason === 'earlierEpoch';
    return isReplaced || mode === 'looking' ? 'unknown' : (mode ?? 'unknown');
  }
  if (phase === 'discovery') return 'discovery';
  if (phase === 'synchronization' || reason === 'syncing') return 'syncing';
  return reason === 'electing' ? 'looking' : 'notServing';
}

/**
 * Returns the state by which a member counts for the lane of writes. One that is shown to be out cannot help, whereas
 * one that is behind may still acknowledge proposals.
 */
export function countedState(facts: StateFacts): DrawnState {
  const drawn = facts.state === 'down' ? 'down' : drawnState(facts);
  return drawn === 'behind' ? (facts.mode ?? 'unknown') : drawn;
}
