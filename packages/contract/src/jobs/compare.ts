import Type, { type Static } from 'typebox';
import { JOB_ITEMS_MAX } from '../limits.ts';
import { noExtraKeys, znodePath } from '../scalars.ts';
import { jobBody } from './job.ts';

/**
 * Starts a `compare` job: the subtree at `path` against the one at `otherPath`, in this ensemble or in `ensemble`.
 * Its `counts`, and the `what` of its items, whose paths are those below `path`:
 * - differs: `detail` lists what differs, separated by blanks: data, acl, counter (of sequential children), kind.
 *   It ends with HASH_HIDDEN if the hashes in the ACLs were not compared.
 * - onlyHere, onlyOther: a missing subtree is one item, with its size in `nodes`.
 * - uncompared: `detail` is NOAUTH, MASKED for masked values of equal size, or HASH_HIDDEN for a digest ACL.
 * - equal; skipped (ephemeral znodes): counts only.
 */
export const compareBody = Type.Object(
  { path: znodePath, otherPath: znodePath, ensemble: Type.Optional(Type.String({ maxLength: 200 })) },
  noExtraKeys,
);
export type CompareBody = Static<typeof compareBody>;

/**
 * Stores the other side's state of chosen items of the `compare` job `id` as an upload. Its import also deletes the
 * chosen `onlyHere` items. Fails with SUBTREE_CHANGED if the data of a chosen znode has changed since the comparison began.
 */
export const chooseDifferencesBody = Type.Object(
  {
    ...jobBody.properties,
    paths: Type.Array(znodePath, { minItems: 1, maxItems: JOB_ITEMS_MAX }),
    /** If false, existing znodes keep their ACL, and new ones get that of the nearest existing ancestor. */
    withAcls: Type.Boolean(),
    /** Words of the filter. The descendants that match one are neither copied nor deleted. */
    excluded: Type.Optional(Type.Array(Type.String({ minLength: 1, maxLength: 1_024 }), { maxItems: 100 })),
  },
  noExtraKeys,
);
export type ChooseDifferencesBody = Static<typeof chooseDifferencesBody>;
