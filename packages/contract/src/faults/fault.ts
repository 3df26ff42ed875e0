import Type, { type Static } from 'typebox';
import { role } from '../access/right.ts';
import { noExtraKeys, orNull } from '../scalars.ts';
import { nodeView } from '../tree/node.ts';

/**
 * An error of the API: its code (ZooKeeper's own, or one of ours in upper case), what it means, and what to do next.
 * A version conflict also contains the current node.
 */
export const fault = Type.Object(
  {
    code: Type.String(),
    meaning: Type.String(),
    next: Type.String(),
    current: Type.Optional(nodeView),
    /** Detail that depends on the error code, such as the protected prefix or the name that the user must type. */
    about: Type.Optional(Type.String()),
    /**
     * Set if the user lacks a right. Contains the lowest role that grants the right, the ensemble and path on which the
     * right is needed, and the names of people who have that right.
     */
    needs: Type.Optional(
      Type.Object(
        {
          role,
          ensemble: orNull(Type.String()),
          path: orNull(Type.String()),
          helpers: Type.Array(Type.String()),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type Fault = Static<typeof fault>;
