import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, sessionName, wallMs, znodePath } from './scalars.ts';

/** A znode drawn in the background of the overview. */
export const plantNode = Type.Object(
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
    /** Number of all children, including those that are not drawn individually. */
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
export type PlantNode = Static<typeof plantNode>;

/**
 * The znodes drawn in the background of the Overview page, parents first. They are the most recently changed znodes and
 * the znodes near the root.
 */
export const plantView = Type.Object({ nodes: Type.Array(plantNode), readAtMs: wallMs }, noExtraKeys);
/** Recently changed znodes and those near the root, for the Overview page. */
export type PlantView = Static<typeof plantView>;
