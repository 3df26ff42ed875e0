import Type, { type Static } from 'typebox';
import { noExtraKeys } from '../scalars.ts';
import { reasonData } from './reason.ts';

/**
 * An address of the connect string that is no member, and so counts for nothing.
 * - `wrong`: it has never answered, and every member has another address.
 * - `unknown`: it has never answered, and may belong to a member that is not observed.
 * - `unlisted`: its server is not in the configuration.
 * - `duplicate`: it leads to a member that has another address.
 */
export const spareAddress = Type.Object(
  {
    address: Type.String(),
    kind: Type.Union([
      Type.Literal('wrong'),
      Type.Literal('unknown'),
      Type.Literal('unlisted'),
      Type.Literal('duplicate'),
    ]),
    /** Why it does not answer. */
    reason: Type.Optional(reasonData),
  },
  noExtraKeys,
);
export type SpareAddress = Static<typeof spareAddress>;

/** A server that a member lists and the leader does not, as while an ensemble grows by a rolling restart. */
export const uncountedServer = Type.Object({ sid: Type.Integer(), host: Type.String() }, noExtraKeys);
export type UncountedServer = Static<typeof uncountedServer>;
