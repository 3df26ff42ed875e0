import { type MemberState, type StateReason, stateName } from '../model/condition.ts';
import type { Mode } from '../model/event.ts';
import type { LanePhase } from '../model/failover.ts';

/** A member's state as it is drawn and named: its mode while it serves, and as much of the reason as is known. */
export type DrawnState =
  | Mode
  | Exclude<MemberState, 'serving'>
  | 'discovery'
  | 'syncing'
  | 'paused'
  | 'isolated';

export interface StateFacts {
  readonly state: MemberState;
  readonly reason?: StateReason | undefined;
  readonly phase?: LanePhase | null | undefined;
  readonly mode?: Mode | null | undefined;
}

/** Returns `looking` only for a member that is known to vote. */
export function drawnState({ state, reason, phase, mode }: StateFacts): DrawnState {
  const name = stateName({ state, reason });
  if (name === 'paused' || name === 'silent') return name;
  if (reason === 'readOnly') return 'read-only';
  if (state === 'serving') {
    // A leader of an earlier epoch must not be drawn beside its successor.
    const isReplaced = mode === 'leader' && reason === 'earlierEpoch';
    return isReplaced || mode === 'looking' ? 'unknown' : (mode ?? 'unknown');
  }
  if (state !== 'notServing') return state;
  if (phase === 'discovery') return 'discovery';
  if (phase === 'synchronization' || reason === 'syncing') return 'syncing';
  return reason === 'electing' ? 'looking' : 'notServing';
}

/** Returns the state by which a member counts for the lane of writes: one that is shown to be out cannot help. */
export function countedState(facts: StateFacts): DrawnState {
  return facts.state === 'down' ? 'down' : drawnState(facts);
}
