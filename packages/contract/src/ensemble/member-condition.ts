import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';

/** The state of a member. `silent` means that it does not answer while others do; `unreachable`, that our way may be at fault. */
export const memberState = Type.Enum([
  'serving',
  'notServing',
  'standalone',
  'silent',
  'down',
  'unreachable',
  'unknown',
]);

/** Why a member is in its state. packages/timeline/src/judgement/transitions.ts decides between them. */
export const stateReason = Type.Enum([
  'answers',
  'leaderLost',
  'sessionBroke',
  'earlierEpoch',
  'stalled',
  'electing',
  'syncing',
  'starting',
  'readOnly',
  'saysSo',
  'late',
  'noAnswer',
  'paused',
  'refused',
  'leftOut',
  'notBack',
  'closed',
  'stillOut',
  'killed',
  'diskFailed',
  'notZooKeeper',
  'noWitness',
  'countedByLeader',
  'neededByOthers',
  'mayBeReplaced',
  'notAsked',
  'notPolled',
  'statusBlocked',
]);

/** `sinceMs` is null before anything is known. Silence dates from the last answer. */
export const memberCondition = Type.Object(
  { state: memberState, reason: stateReason, sinceMs: orNull(wallMs) },
  noExtraKeys,
);

export const lanePhase = Type.Union([
  Type.Literal('unobserved'),
  Type.Literal('down'),
  Type.Literal('paused'),
  Type.Literal('election'),
  Type.Literal('discovery'),
  Type.Literal('synchronization'),
  Type.Literal('broadcast'),
]);

export const servingMode = Type.Union([
  Type.Literal('leader'),
  Type.Literal('follower'),
  Type.Literal('observer'),
]);

/** A member has entered a state, a phase or a role. The latest change may be corrected, as from `silent` to `down`. */
export const stateChange = Type.Object(
  {
    state: memberState,
    reason: stateReason,
    phase: lanePhase,
    mode: Type.Optional(servingMode),
    sinceMs: wallMs,
  },
  noExtraKeys,
);
export type StateChangeView = Static<typeof stateChange>;

/** A member's client connections without Vivarium's own, oldest first. A count holds until the next; null is unknown. */
export const clientCounts = Type.Array(
  Type.Object({ sinceMs: wallMs, count: orNull(Type.Integer()) }, noExtraKeys),
);

/** A member that has left the ensemble, with its history until then. */
export const removedMember = Type.Object(
  { name: Type.String(), removedMs: wallMs, changes: Type.Array(stateChange), clientCounts },
  noExtraKeys,
);
