import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, sessionName, wallMs, znodePath } from '../scalars.ts';

/** A znode in the tree outline. */
export const outlineNode = Type.Object(
  {
    path: znodePath,
    kind: Type.Union([
      Type.Literal('persistent'),
      Type.Literal('ephemeral'),
      Type.Literal('container'),
      Type.Literal('ttl'),
    ]),
    /** The session that owns an ephemeral node. */
    owner: orNull(sessionName),
    /** Total number of children, including those that are not listed. */
    children: Type.Integer(),
    /** Whether an ACL forbids the dashboard to list this znode's children. */
    isClosed: Type.Boolean(),
    /** Whether this is the first of several ephemeral sequential siblings, which marks the lock holder or leader. */
    holds: Type.Boolean(),
    /** When the znode's data or children were last seen to change; null if no change was observed. */
    changedAtMs: orNull(wallMs),
  },
  noExtraKeys,
);
export type OutlineNode = Static<typeof outlineNode>;
