import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull } from '../scalars.ts';
import { reasonData } from './reason.ts';

const silentMember = Type.Object(
  { id: Type.Integer(), name: Type.String(), reason: reasonData },
  noExtraKeys,
);

const count = {
  voters: Type.Integer(),
  /** Size of the smallest quorum. */
  needed: Type.Integer(),
  /** Set if groups or weights decide the quorum, so that not every `needed` voters form one. */
  isWeighted: Type.Optional(Type.Literal(true)),
  /** Voters whose mode is unknown, for example because they are not observed; absent if there are none. */
  unobserved: Type.Optional(Type.Integer()),
  silent: Type.Array(silentMember),
};

const serving = {
  inStep: Type.Integer(),
  /**
   * Voters that may fail, whichever they are, before writes stop; null if that depends on unobserved voters. If absent,
   * it is `inStep - needed`.
   */
  margin: Type.Optional(orNull(Type.Integer())),
  ...count,
};

/** Set if it is unknown whether the ensemble serves, because that depends on members that are not observed. */
const isUncertain = Type.Optional(Type.Literal(true));

/** Set if voters have fallen silent without which nothing can be committed. The others notice that later. */
const doubt = Type.Optional(Type.Union([Type.Literal('leaderSilent'), Type.Literal('followersSilent')]));

const leaderless = {
  answering: Type.Integer(),
  isUncertain,
  /** Set if no member that answers serves, but the voters that are not observed could be a quorum of their own. */
  isPartial: Type.Optional(Type.Literal(true)),
  ...count,
};

/** Overall health of the ensemble, as data that the page renders as a sentence. */
export const verdictView = Type.Union([
  /** With `isBlocked`, all members that respond reject `srvr`. */
  Type.Object({ kind: Type.Literal('unknown'), isBlocked: Type.Optional(Type.Literal(true)) }, noExtraKeys),
  Type.Object({ kind: Type.Literal('standalone'), id: Type.Integer(), name: Type.String() }, noExtraKeys),
  /** The ensemble has a serving leader. `inStep` is the number of voters in sync, including the leader. */
  Type.Object(
    { kind: Type.Literal('led'), leader: Type.Integer(), leaderName: Type.String(), doubt, ...serving },
    noExtraKeys,
  ),
  /** Members serve as followers or observers, which proves a leader, but no member is seen to lead. */
  Type.Object({ kind: Type.Literal('leaderUnseen'), isUncertain, ...serving }, noExtraKeys),
  /** The voters are electing a leader, and enough of them answer, or are not observed, to form a quorum. */
  Type.Object({ kind: Type.Literal('electing'), ...leaderless }, noExtraKeys),
  /** Too few voters reach each other to elect a leader. */
  Type.Object({ kind: Type.Literal('noQuorum'), ...leaderless }, noExtraKeys),
  Type.Object(
    { kind: Type.Literal('unreachable'), silent: Type.Array(silentMember), isUncertain },
    noExtraKeys,
  ),
  /** The servers do not form one ensemble: at least one of them runs standalone, or there are several leaders. */
  Type.Object(
    {
      kind: Type.Literal('split'),
      standalone: Type.Array(Type.Integer()),
      leaders: Type.Array(Type.Integer()),
    },
    noExtraKeys,
  ),
]);
export type VerdictView = Static<typeof verdictView>;
