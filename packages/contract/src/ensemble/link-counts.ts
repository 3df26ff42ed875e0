import Type, { type Static } from 'typebox';
import { noExtraKeys, wallMs } from '../scalars.ts';

/**
 * Numbers of messages between members during the interval that ended at `atMs`, by sender and receiver. Pairs of
 * members that exchanged no messages are omitted. An interval with no messages at all is not reported.
 */
export const linkCounts = Type.Object(
  {
    atMs: wallMs,
    spanMs: Type.Number(),
    pairs: Type.Array(
      Type.Object(
        {
          from: Type.Integer(),
          to: Type.Integer(),
          proposals: Type.Integer(),
          acks: Type.Integer(),
          commits: Type.Integer(),
          informs: Type.Integer(),
          /** Counts both the leader's pings and the replies to them. */
          pings: Type.Integer(),
          /** Number of leader election notifications. */
          votes: Type.Integer(),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type LinkCounts = Static<typeof linkCounts>;
