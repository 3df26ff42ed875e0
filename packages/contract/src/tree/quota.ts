import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, znodePath } from '../scalars.ts';
import { undoOffer, writeGuard } from '../writes/guard.ts';

/**
 * Limits for the number of znodes and the bytes of data in a subtree; null for no limit. Only with `enforceQuota=true`
 * does a member (3.7 or later) log writes above a soft limit and refuse those above a hard one. Clients cannot find out
 * whether that option is set.
 */
export const quotaLimits = Type.Object(
  {
    nodesSoft: orNull(Type.Integer({ minimum: 0 })),
    nodesHard: orNull(Type.Integer({ minimum: 0 })),
    bytesSoft: orNull(Type.Integer({ minimum: 0 })),
    bytesHard: orNull(Type.Integer({ minimum: 0 })),
  },
  noExtraKeys,
);
export type QuotaLimits = Static<typeof quotaLimits>;

export const quotaView = Type.Object(
  {
    path: znodePath,
    /** The znode on which the quota is set: `path` itself or an ancestor; null if no quota applies. */
    at: orNull(znodePath),
    limits: orNull(quotaLimits),
    usage: orNull(Type.Object({ nodes: Type.Integer(), bytes: Type.Integer() }, noExtraKeys)),
    /** Offer to undo a quota change; present only in the response to that change. */
    undo: Type.Optional(undoOffer),
  },
  noExtraKeys,
);
export type QuotaView = Static<typeof quotaView>;

/** Request to set a quota. If `limits` is null, the quota is removed. */
export const quotaBody = Type.Object(
  { path: znodePath, limits: orNull(quotaLimits), guard: Type.Optional(writeGuard) },
  noExtraKeys,
);
export type QuotaBody = Static<typeof quotaBody>;
