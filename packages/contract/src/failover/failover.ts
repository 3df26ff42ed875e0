import Type, { type Static } from 'typebox';
import { dataSourceName } from '../connections/data-sources.ts';
import {
  clientCounts,
  lanePhase,
  memberState,
  servingMode,
  stateChange,
  stateReason,
} from '../ensemble/member-condition.ts';
import { reasonData } from '../ensemble/reason.ts';
import { hex64, noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { clientRecovery } from './client-recovery.ts';

/** Cause of an election: the actual fault if it is known (embedded members), otherwise what the members' states show. */
export const failoverCause = Type.Object(
  {
    kind: Type.Union([
      /** The ensemble started. */
      Type.Literal('started'),
      Type.Literal('killed'),
      Type.Literal('paused'),
      Type.Literal('isolated'),
      Type.Literal('linkCut'),
      Type.Literal('restarted'),
      /** The leader failed, and no action in the dashboard caused the failure. */
      Type.Literal('leaderLost'),
      /** The leader lost its role although it kept answering, as when it is cut off from its followers. */
      Type.Literal('leaderDeposed'),
      /** So many voters were out that the others were no quorum; see `members`. */
      Type.Literal('quorumLost'),
      Type.Literal('handedOver'),
      /** Vivarium did not run just before the election; see `suspendedMs`. */
      Type.Literal('suspended'),
      /** The leader, or the followers that it needs, did not answer. Nothing was committed, and nobody was elected. */
      Type.Literal('silent'),
      /** The outage began before Vivarium watched the ensemble, so `gapMs` is a lower bound. */
      Type.Literal('beforeStart'),
    ]),
    /** Id of the affected member; null if the cause concerns the whole ensemble. */
    member: orNull(Type.Integer()),
    /** Ids of the voters without which the others were no quorum, or that were silent. */
    members: Type.Optional(Type.Array(Type.Integer())),
    /** Each voter that was out for a reason of its own, in order of time. `tMs` is negative if it was already out. */
    absent: Type.Optional(
      Type.Array(
        Type.Object(
          {
            member: Type.Integer(),
            state: Type.Enum(['notServing', 'silent', 'down']),
            reason: Type.Optional(stateReason),
            tMs: Type.Number(),
            wasOut: Type.Optional(Type.Literal(true)),
          },
          noExtraKeys,
        ),
      ),
    ),
    /** Set if the leader stepped down near the end of its epoch: the zxids that were left when it was last read. */
    zxidsLeft: Type.Optional(Type.Integer({ minimum: 0 })),
    /** English description of the cause, from the member that noticed it first. */
    text: Type.String(),
  },
  noExtraKeys,
);
export type FailoverCause = Static<typeof failoverCause>;

/**
 * One recorded election. Fields that end in `AtMs` or `SinceMs` are times by the dashboard server's wall clock; the
 * other `Ms` fields are durations.
 */
export const failoverSummary = Type.Object(
  {
    /** Increases with each record. */
    id: Type.Integer(),
    cause: failoverCause,
    state: Type.Union([Type.Literal('running'), Type.Literal('ended')]),
    /**
     * Start of the election: the time of the fault if it is known, otherwise when the first member started electing.
     * The event times (`tMs`) of the election are relative to it.
     */
    startedAtMs: wallMs,
    /**
     * End of the election: the time when a leader was serving and every running voter had joined it or given up. Null
     * while the election runs.
     */
    endedAtMs: orNull(wallMs),
    fromEpoch: orNull(Type.Integer()),
    toEpoch: orNull(Type.Integer()),
    fromLeader: orNull(Type.Integer()),
    toLeader: orNull(Type.Integer()),
    /** The members at the time of the election. By now, the same id may belong to another member. */
    members: Type.Optional(Type.Array(Type.Object({ id: Type.Integer(), name: Type.String() }, noExtraKeys))),
    /** Highest election round observed. */
    round: orNull(Type.Integer()),
    /**
     * Duration of the election: from when the first member started electing until a quorum established the new leader's
     * epoch.
     */
    electionMs: orNull(Type.Number()),
    /**
     * How long no write could be acknowledged: from when the old leader could no longer commit until the next write was
     * acknowledged to a client. Null while the outage lasts, if it ended while Vivarium was not running, or if writes
     * were never interrupted (then `gapSinceMs` is null too).
     */
    gapMs: orNull(Type.Number()),
    gapSinceMs: orNull(wallMs),
    /** How the write outage `gapMs` was measured. */
    gapBy: orNull(
      Type.Union([
        Type.Literal('canary'),
        Type.Literal('commit'),
        /**
         * `tap` and `probe` are used if nothing was written. The outage then ends when the dashboard sees a quorum
         * accept the new epoch. It sees this over its observer connection (`tap`) or on the election port (`probe`).
         */
        Type.Literal('tap'),
        Type.Literal('probe'),
        Type.Literal('poll'),
      ]),
    ),
    /** The shortest and the longest write outage that fit what was seen from outside the members. */
    gapBoundsMs: Type.Optional(Type.Object({ min: Type.Number(), max: Type.Number() }, noExtraKeys)),
    /** Set if only the result of the election was seen. It took place between `startedAtMs` and `endedAtMs`. */
    isUnobserved: Type.Optional(Type.Literal(true)),
    /** Set if the outage began while Vivarium did not run: between which times. `startedAtMs` is then only a guess. */
    startBoundsMs: Type.Optional(Type.Object({ min: wallMs, max: wallMs }, noExtraKeys)),
    /** Stands in for `clientRecovery` in a stored record that has only the highest total after the outage. */
    highestClientTotal: Type.Optional(
      Type.Object(
        {
          before: Type.Integer(),
          after: Type.Integer(),
          /** When that total was first counted, and when the counting ended. */
          afterTMs: Type.Number(),
          untilTMs: Type.Number(),
          /** Whether a member could not be counted. */
          isPartial: Type.Boolean(),
        },
        noExtraKeys,
      ),
    ),
    /** The total of client connections before and after the failover. */
    clientRecovery: Type.Optional(clientRecovery),
    /** Set in the last message about a record that turned out to be no failover. Lists do not contain it. */
    isWithdrawn: Type.Optional(Type.Literal(true)),
    /** How long Vivarium did not run just before or during the election. For its own members, `gapMs` includes that. */
    suspendedMs: Type.Optional(Type.Number()),
    /** Number of events (marks) in this election so far, including those dropped because of FAILOVER_MARKS_MAX. */
    marks: Type.Integer(),
  },
  noExtraKeys,
);
export type FailoverSummary = Static<typeof failoverSummary>;

const vote = Type.Object({ leader: Type.Integer(), zxid: hex64, epoch: Type.Integer() }, noExtraKeys);

/** The field that decided between two votes. The fields are listed in the order in which they are compared. */
export const voteDecision = Type.Union([
  /** The received vote is from an earlier election round, so its other fields are not compared. */
  Type.Literal('round'),
  Type.Literal('epoch'),
  Type.Literal('zxid'),
  Type.Literal('sid'),
  /** Both votes are equal. */
  Type.Literal('equal'),
]);

/**
 * For an election event observed from outside the member: `dataSource` is the data source, and `resolutionMs` is the
 * uncertainty of the event's time in ± ms. Both are absent if the member itself reported the event.
 */
const seenBy = {
  /** The data source that observed this. */
  dataSource: Type.Optional(dataSourceName),
  resolutionMs: Type.Optional(Type.Number()),
};
const at = { n: Type.Integer(), tMs: Type.Number(), member: Type.Integer(), ...seenBy };
const mark = <K extends string, P extends Record<string, Type.TSchema>>(kind: K, facts: P) =>
  Type.Object({ ...at, kind: Type.Literal(kind), ...facts }, noExtraKeys);

/**
 * A mark is an event at one member, `tMs` ms after the start of the election (negative for events that led to it). `n`
 * numbers the marks from 0 in order of arrival, which is usually also their order in time.
 */
export const failoverMark = Type.Union([
  mark('looking', { round: Type.Integer(), reason: reasonData }),
  /** `vote` is null for a starting observer, which votes for nobody. */
  mark('voteSent', { to: Type.Integer(), round: Type.Integer(), vote: orNull(vote) }),
  mark('voteReceived', {
    from: Type.Integer(),
    /** When the vote was sent, in ms since the start of the election; null if the sending was not observed. */
    sentTMs: orNull(Type.Number()),
    round: Type.Integer(),
    state: Type.String(),
    vote: orNull(vote),
    /** The receiver's own vote when this vote arrived; null if it had not voted yet. */
    against: orNull(vote),
    /** The field that decided between the two votes, and whether the received vote won. */
    by: voteDecision,
    won: Type.Boolean(),
  }),
  /** State and vote that a member reported when the dashboard queried its election port. */
  mark('voteSeen', { round: Type.Integer(), state: Type.String(), vote: orNull(vote) }),
  /** The first transaction of the new epoch that the dashboard received over its observer connection to the leader. */
  mark('firstCommit', { zxid: hex64 }),
  mark('elected', { leader: Type.Integer(), round: Type.Integer(), by: Type.String() }),
  mark('epochProposed', { epoch: Type.Integer(), voters: Type.Array(Type.Integer()) }),
  mark('epochAccepted', { epoch: Type.Integer() }),
  /** The leader starts to synchronize a learner. The event's `member` is the leader. */
  mark('syncing', {
    learner: Type.Integer(),
    how: Type.Union([Type.Literal('diff'), Type.Literal('trunc'), Type.Literal('snap')]),
    txns: Type.Integer(),
  }),
  mark('synced', { learner: Type.Integer() }),
  mark('learnerLost', { learner: Type.Integer(), reason: reasonData }),
  mark('established', { epoch: Type.Integer() }),
  mark('serving', { mode: Type.String() }),
  mark('roleEnded', { reason: reasonData }),
  mark('thread', { state: Type.String() }),
  mark('link', { to: Type.Integer(), state: Type.Union([Type.Literal('cut'), Type.Literal('healed')]) }),
  mark('sessionBack', { session: Type.String() }),
  mark('sessionExpired', { session: Type.String() }),
  /** Start of a write outage, which lasts until `gapClosed`. It concerns the whole ensemble, so `member` is 0. */
  mark('gapOpened', {}),
  mark('gapClosed', { gapMs: Type.Number() }),
]);
export type FailoverMark = Static<typeof failoverMark>;

/**
 * A period that a member spent in one phase, drawn in that member's row of the election timeline. `toTMs` is null until
 * the phase ends.
 */
export const failoverBand = Type.Object(
  {
    phase: lanePhase,
    /** Absent in records of earlier releases, and of elections that were not observed. */
    state: Type.Optional(memberState),
    reason: Type.Optional(stateReason),
    /** The mode in which the member served. Absent in other phases than `broadcast`, and in records of earlier releases. */
    mode: Type.Optional(servingMode),
    fromTMs: Type.Number(),
    toTMs: orNull(Type.Number()),
  },
  noExtraKeys,
);
export type FailoverBand = Static<typeof failoverBand>;

/** Durations that a member measured itself in one election, ms. A field is absent if the member did not publish it. */
const laneFigures = Type.Object(
  {
    /** `election_time`: until the member knew its leader. */
    electionMs: Type.Optional(Type.Number()),
    /** `unavailable_time`: from the end of its role until it served again. */
    unavailableMs: Type.Optional(Type.Number()),
    /** `follower_sync_time`: its synchronization with the new leader. */
    syncMs: Type.Optional(Type.Number()),
  },
  noExtraKeys,
);

/** All details of an election, for replaying and exporting it. */
export const failoverView = Type.Object(
  {
    summary: failoverSummary,
    lanes: Type.Array(
      Type.Object(
        {
          member: Type.Integer(),
          name: Type.String(),
          bands: Type.Array(failoverBand),
          clientCounts: Type.Optional(clientCounts),
          /** The member's changes after its last band began, while the clients were being counted. */
          laterChanges: Type.Optional(Type.Array(stateChange)),
          figures: Type.Optional(laneFigures),
        },
        noExtraKeys,
      ),
    ),
    marks: Type.Array(failoverMark),
  },
  noExtraKeys,
);
export type FailoverView = Static<typeof failoverView>;

export const failoverQuery = Type.Object({ id: Type.String({ pattern: '^[0-9]{1,9}$' }) }, noExtraKeys);
