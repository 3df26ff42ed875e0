import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs } from './scalars.ts';

/**
 * The steady number of client connections after an outage, compared with the one before it. Vivarium's own connections
 * and short-lived ones do not count. Further outages join a recovery until the clients are back.
 */
export const clientRecovery = Type.Object(
  {
    /** Start of the first outage, which also identifies the recovery. */
    sinceMs: wallMs,
    /** Names of the members that were down or did not answer. */
    members: Type.Array(Type.String()),
    /**
     * `counting`: the number is not steady yet. `back`: it is about the same as before. `more`: new clients may hide
     * missing ones. `unknown`: the two numbers cannot be compared.
     */
    verdict: Type.Enum(['counting', 'missing', 'back', 'more', 'unknown']),
    /** With `counting` or `unknown`, this includes recent connections, which may turn out to be `transient`. */
    before: Type.Integer(),
    /** The latest total while the verdict is `counting`; null until there is one. */
    after: orNull(Type.Integer()),
    /** The largest difference between `before` and `after` that counts as no change. */
    fluctuation: Type.Integer(),
    /** Connections that opened shortly before the outage and are gone. They are not part of `before`. */
    transient: Type.Integer(),
    /** Connections that are too new to be part of `after`. Only counted while clients are missing. */
    unconfirmed: Type.Integer(),
    /** Whether a member does not answer, so that missing clients may still be connected to it. */
    hasSilentMember: Type.Boolean(),
    /** Since when the total has been at its earlier level; null unless the verdict is `back`. */
    backMs: orNull(wallMs),
    /** When the verdict last changed, or when the observation ended. */
    asOfMs: wallMs,
    /** Whether the observation has ended. Until then, any verdict can change. */
    isFinal: Type.Boolean(),
    /** Set if the observation ended early because Vivarium stopped. The verdict is then that of `asOfMs`. */
    isInterrupted: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type ClientRecoveryView = Static<typeof clientRecovery>;
