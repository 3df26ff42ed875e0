import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';

/** Names of the members that a total covers. Absent if all members were counted. */
const countedMembers = Type.Optional(Type.Array(Type.String()));

/** The number of client connections before and after one outage, without Vivarium's own. */
export const clientRecovery = Type.Object(
  {
    /** Start of the outage, which also identifies the record. */
    sinceMs: wallMs,
    /** Names of the members that were down or did not answer. */
    members: Type.Array(Type.String()),
    /**
     * Compares the two totals, not the clients. `missing`: `after` is lower by more than `fluctuation`, at least 15 s
     * after service resumed. `back` and `more`: the final total is about the same, or higher. `unknown`: not all members
     * were counted. Otherwise `counting`.
     */
    verdict: Type.Enum(['counting', 'missing', 'back', 'more', 'unknown']),
    /** The lowest total of the preceding 30 s, or that of the previous outage if the total had not recovered from it. */
    before: Type.Integer(),
    beforeOn: countedMembers,
    /** The latest total, or the one at `asOfMs` in a final record; null if no member was counted. */
    after: orNull(Type.Integer()),
    afterOn: countedMembers,
    /** The largest difference between `before` and `after` that counts as no change. */
    fluctuation: Type.Integer(),
    /** Whether a member does not answer, so that clients may still be connected to it. */
    hasSilentMember: Type.Boolean(),
    /** In a final record: since when the total had been at least `before`. Otherwise null. */
    backMs: orNull(wallMs),
    /** When `after` was counted. */
    asOfMs: wallMs,
    /** A final record never changes. */
    isFinal: Type.Boolean(),
    /** Set if the record ended early because Vivarium stopped. */
    isInterrupted: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type ClientRecoveryView = Static<typeof clientRecovery>;
