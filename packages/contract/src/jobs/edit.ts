import Type, { type Static } from 'typebox';
import { EDITS_MAX } from '../limits.ts';
import { base64Bytes, hex64, noExtraKeys, version, znodePath } from '../scalars.ts';
import { writeGuard } from '../writes/guard.ts';
import { planTicks } from './plan-ticks.ts';

/**
 * Starts an `editPlan` job, which plans new values for znodes that must still have this `czxid` and `version`. Its `counts`
 * are: change, failed. Masked values cannot be edited in this way.
 */
export const editPlanBody = Type.Object(
  {
    edits: Type.Array(
      Type.Object(
        {
          path: znodePath,
          data: base64Bytes,
          /** With empty `data`: stores no data (null). */
          isNull: Type.Optional(Type.Boolean()),
          czxid: hex64,
          version,
        },
        noExtraKeys,
      ),
      {
        minItems: 1,
        maxItems: EDITS_MAX,
      },
    ),
  },
  noExtraKeys,
);
export type EditPlanBody = Static<typeof editPlanBody>;

/**
 * Starts an `edit` job for an `editPlan` in which nothing has failed. It writes all values in one transaction, or none, and
 * so does its undo. Its `counts` are: changed, same, failed, kept (not written because another one failed).
 */
export const editBody = Type.Object(
  {
    plan: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }),
    /** The rows of the plan that the user checked or unchecked. */
    ticks: Type.Optional(planTicks),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type EditBody = Static<typeof editBody>;
