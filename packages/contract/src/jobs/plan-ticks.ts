import Type, { type Static } from 'typebox';
import { SELECTED_NAMES_MAX } from '../limits.ts';
import { noExtraKeys, znodePath } from '../scalars.ts';

const marks = Type.Array(Type.Object({ path: znodePath, isTicked: Type.Boolean() }, noExtraKeys), {
  maxItems: SELECTED_NAMES_MAX,
});

/**
 * Chooses the rows of a preview that its job carries out. A row follows the nearest mark in `subtrees` at or above its
 * path, and is ticked if there is none. A mark in `znodes` overrides that for one `change` or `counter`.
 *
 * The parents of a ticked znode are created, and those of an unticked one are not deleted. Both rows of a moved znode
 * follow the path of its copy.
 */
export const planTicks = Type.Object(
  {
    subtrees: Type.Optional(marks),
    znodes: Type.Optional(marks),
    /** Leaves each `delete` without a mark unticked. */
    deletes: Type.Optional(Type.Literal(false)),
  },
  noExtraKeys,
);
export type PlanTicks = Static<typeof planTicks>;
