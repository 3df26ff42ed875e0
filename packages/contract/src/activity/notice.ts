import Type, { type Static } from 'typebox';
import { memberCondition } from '../ensemble/member-condition.ts';
import { reasonData } from '../ensemble/reason.ts';
import { clientRecovery } from '../failover/client-recovery.ts';
import { hex64, isMasked, noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';

const name = Type.String({ maxLength: 200 });
/** The name of a member. Activity joins those of members that fail together, so it can be of any length. */
const memberNames = Type.String();

/** Set if the outage began during a monitoring gap, or the clock jumped, so that its stated length may be wrong. */
const isUnmeasured = Type.Optional(Type.Literal(true));

/** An important event, which is kept for NOTICES_KEPT_MS. */
export const noticeFacts = Type.Union([
  /** An election ended. `from` is the previous leader; null if it is unknown or the ensemble has just started. */
  Type.Object(
    {
      what: Type.Literal('elected'),
      /** Empty if the election was seen only through followers, and until an event with the same time and epoch completes it. */
      name,
      epoch: orNull(Type.Integer()),
      from: orNull(name),
      gapMs: orNull(Type.Number()),
      /** The shortest and the longest possible write outage, if they are too far apart for `gapMs`. */
      gapBoundsMs: Type.Optional(Type.Object({ min: Type.Number(), max: Type.Number() }, noExtraKeys)),
      /** The one figure by which pages tell the write outage; absent if `gapMs` is exact. */
      gapEstimate: Type.Optional(
        Type.Object(
          {
            kind: Type.Union([Type.Literal('about'), Type.Literal('atLeast'), Type.Literal('atMost')]),
            ms: Type.Number(),
          },
          noExtraKeys,
        ),
      ),
      /** Between which times the failover began, if that was not seen. */
      startBoundsMs: Type.Optional(Type.Object({ min: Type.Number(), max: Type.Number() }, noExtraKeys)),
      /** Set if only the result was seen, so that the election was earlier than this event. */
      isUnobserved: Type.Optional(Type.Literal(true)),
    },
    noExtraKeys,
  ),
  Type.Object({ what: Type.Literal('quorumLost') }, noExtraKeys),
  /** `isUnobserved` is set if Vivarium was restarted meanwhile, so that the quorum may have returned earlier. */
  Type.Object(
    { what: Type.Literal('quorumBack'), isUnobserved: Type.Optional(Type.Literal(true)) },
    noExtraKeys,
  ),
  /** Writes stopped for a while, and resumed without an election. */
  Type.Object(
    {
      what: Type.Literal('writesPaused'),
      gapEstimate: Type.Object(
        { kind: Type.Enum(['exact', 'about', 'atLeast', 'atMost']), ms: Type.Number() },
        noExtraKeys,
      ),
    },
    noExtraKeys,
  ),
  /** The servers hold another tree than before: their data was wiped or restored, or they are another ensemble. */
  Type.Object({ what: Type.Literal('treeLost'), expectedZxid: hex64, foundZxid: hex64 }, noExtraKeys),
  /** Sight has returned, and the epoch is the same. `hadWrites`: the zxid rose meanwhile. */
  Type.Object(
    { what: Type.Literal('unobserved'), forMs: Type.Number(), hadWrites: Type.Boolean() },
    noExtraKeys,
  ),
  /** Vivarium did not run. `hasSlept`: only the wall clock advanced, so the machine slept or its clock was set forward. */
  Type.Object(
    { what: Type.Literal('suspended'), forMs: Type.Number(), hasSlept: Type.Boolean() },
    noExtraKeys,
  ),
  /** The clock of Vivarium's machine was set back. The outages and elections of this run move with it. */
  Type.Object({ what: Type.Literal('clockSetBack'), byMs: Type.Number() }, noExtraKeys),
  Type.Object(
    {
      what: Type.Literal('memberDown'),
      name: memberNames,
      /** Absent in events of earlier releases. */
      condition: Type.Optional(memberCondition),
      reason: orNull(reasonData),
      /** Set if the member was only not reachable from here, and may have served all the time. */
      isUnobserved: Type.Optional(Type.Literal(true)),
      /** Between which times the outage began, if that was not seen. */
      startBoundsMs: Type.Optional(Type.Object({ min: Type.Number(), max: Type.Number() }, noExtraKeys)),
      /** How long the member was down. Present only if the later `memberBack` event was merged into this event. */
      awayMs: Type.Optional(Type.Number()),
    },
    noExtraKeys,
  ),
  Type.Object(
    {
      what: Type.Literal('memberBack'),
      name: memberNames,
      awayMs: Type.Number(),
      /** Set if the member serves. Events of earlier releases say only that it answers. */
      isServing: Type.Optional(Type.Literal(true)),
      /** Set if the member was only unreachable from here, and may have served all the time. */
      wasUnreachable: Type.Optional(Type.Literal(true)),
      /** Set if the member returned during a monitoring gap, so that `awayMs` is an upper bound. */
      isUnobserved: Type.Optional(Type.Literal(true)),
      isUnmeasured,
      /** Set if the member was already out when Vivarium started, so that `awayMs` is a lower bound. */
      wasOutAtStart: Type.Optional(Type.Literal(true)),
      /** Set if the member answers, but had not begun to serve 3 s later. Another event follows when it does. */
      isNotServing: Type.Optional(Type.Literal(true)),
    },
    noExtraKeys,
  ),
  /** A follower or observer serves, but lacks the leader's writes. */
  Type.Object({ what: Type.Literal('memberBehind'), name: memberNames }, noExtraKeys),
  Type.Object(
    {
      what: Type.Literal('memberCaughtUp'),
      name: memberNames,
      forMs: Type.Number(),
      /** Set if Vivarium was restarted meanwhile, so that `forMs` is an upper bound. */
      isUnobserved: Type.Optional(Type.Literal(true)),
      isUnmeasured,
    },
    noExtraKeys,
  ),
  /** A member that was down or behind has left the list of members, which ends its fault. */
  Type.Object({ what: Type.Literal('memberRemoved'), name: memberNames }, noExtraKeys),
  /** The final client totals of an outage. Version 0.7 also logged records that were still open. */
  Type.Object({ what: Type.Literal('clientsCounted'), recovery: clientRecovery }, noExtraKeys),
  /** An election recipe has a new leader. `how` is the way that the previous leader lost its role; null if unknown. */
  Type.Object(
    {
      what: Type.Literal('roleTaken'),
      path: znodePath,
      /** Empty if `isMasked`. */
      name,
      isMasked,
      how: orNull(Type.Union([Type.Literal('expired'), Type.Literal('closed'), Type.Literal('deleted')])),
    },
    noExtraKeys,
  ),
  /** A lock passed to a waiter, and the session that held it through the znode `formerPath` has expired. */
  Type.Object(
    { what: Type.Literal('lockTaken'), path: znodePath, name, isMasked, formerPath: znodePath },
    noExtraKeys,
  ),
  /** A client, such as a Kafka broker, joined or left a group. */
  Type.Object({ what: Type.Literal('joined'), path: znodePath, name }, noExtraKeys),
  Type.Object(
    {
      what: Type.Literal('left'),
      path: znodePath,
      name,
      /** How its znode ended, if that is known. `silent`: only that its client had stopped its heartbeats. */
      how: Type.Optional(
        Type.Union([
          Type.Literal('expired'),
          Type.Literal('closed'),
          Type.Literal('deleted'),
          Type.Literal('silent'),
        ]),
      ),
      /** Host of its client, if that had gone silent. */
      host: Type.Optional(Type.String()),
    },
    noExtraKeys,
  ),
  Type.Object({ what: Type.Literal('configured'), path: znodePath, version: Type.Integer() }, noExtraKeys),
  /** A client deleted a subtree. `descendants` counts the deletions that were observed, so it is a lower bound. */
  Type.Object(
    { what: Type.Literal('subtreeDeleted'), path: znodePath, descendants: Type.Integer() },
    noExtraKeys,
  ),
  /** A write or a job that was started in Vivarium. */
  Type.Object(
    {
      what: Type.Literal('written'),
      op: Type.String(),
      path: znodePath,
      /** For an undo that only creates or only deletes `path` and znodes below it: which of the two. */
      effect: Type.Optional(Type.Union([Type.Literal('create'), Type.Literal('delete')])),
    },
    noExtraKeys,
  ),
  /** A user's action on members, sessions, the demo or the write-protection settings. `about` names its target. */
  Type.Object({ what: Type.Literal('controlled'), op: Type.String(), about: Type.String() }, noExtraKeys),
]);
export type NoticeFacts = Static<typeof noticeFacts>;

/** An entry in the list of important events. Repeats of an event are merged into one entry. */
export const noticeView = Type.Object(
  {
    id: Type.Integer(),
    /** Time of the latest occurrence, which `facts` describes. */
    atMs: wallMs,
    firstAtMs: wallMs,
    count: Type.Integer(),
    facts: noticeFacts,
  },
  noExtraKeys,
);
export type NoticeView = Static<typeof noticeView>;
