import Type, { type Static } from 'typebox';
import { memberCondition } from '../ensemble/member-condition.ts';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';

const bounds = Type.Object({ min: wallMs, max: wallMs }, noExtraKeys);

/** A time in which one member was down or not responding. */
const memberOutage = Type.Object(
  {
    /** Stays the same across corrections and restarts. Each correction raises `revision`. */
    id: Type.String(),
    revision: Type.Integer(),
    name: Type.String(),
    sinceMs: wallMs,
    /** The true start and end lie between these times. */
    startBoundsMs: bounds,
    endBoundsMs: orNull(bounds),
    /** Set if it began while Vivarium could not see the member, so that only the bounds date its start. */
    isStartUnobserved: Type.Optional(Type.Literal(true)),
    /** The recorded election that names this outage as its cause. */
    electionId: orNull(Type.Integer()),
    /** Absent if an earlier release recorded the outage. */
    condition: Type.Optional(memberCondition),
    /** When it was seen to serve again, or left the ensemble; null until then. */
    untilMs: orNull(wallMs),
    /** How long it was out; null unless its return was observed. */
    awayMs: orNull(Type.Number()),
    /** Set if the member was already out when Vivarium started, which is then `sinceMs`. */
    wasOutAtStart: Type.Optional(Type.Literal(true)),
  },
  noExtraKeys,
);
export type MemberOutage = Static<typeof memberOutage>;

/** A leader that was elected between two runs of Vivarium, at some time from `sinceMs` to `untilMs`. */
const missedElection = Type.Object(
  { leader: Type.String(), epoch: Type.Integer(), sinceMs: wallMs, untilMs: wallMs },
  noExtraKeys,
);
export type MissedElection = Static<typeof missedElection>;

/** The latest outages in the event log, oldest first. */
export const outageList = Type.Object(
  { members: Type.Array(memberOutage), missedElections: Type.Array(missedElection) },
  noExtraKeys,
);
export type OutageList = Static<typeof outageList>;
