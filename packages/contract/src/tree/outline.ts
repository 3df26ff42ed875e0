import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { outlineNode } from './outline-node.ts';

/** A number of things, or null if the number is unknown. */
const known = orNull(Type.Integer({ minimum: 0 }));

/** Size and activity of a znode and everything below it. */
const size = {
  path: znodePath,
  /** Number of znodes in the subtree, including its root. */
  znodes: known,
  /** Present if `znodes` is an earlier count to which the creates and deletes seen since then were applied. */
  isCountEstimated: Type.Optional(Type.Literal(true)),
  /** Present if `znodes` was counted at this time, and later changes are not known. */
  countedAtMs: Type.Optional(wallMs),
  /** Total size of the data in the subtree. */
  bytes: known,
  /** Number of ephemeral nodes in the subtree, which indicates how many clients are online. */
  ephemerals: known,
  /** Number of direct children. */
  children: Type.Integer({ minimum: 0 }),
  /** Whether an ACL denies the dashboard listing this znode's children. */
  isClosed: Type.Boolean(),
  /** Writes during the last minute. Null if the server does not report them. */
  writes: known,
  /**
   * Current rate of writes: that of the last seconds, or of up to a minute if they are few. Absent if unknown. A multi
   * counts once, except before ZooKeeper 3.9, whose watch events do not name their transaction.
   */
  writesPerMinute: Type.Optional(Type.Integer()),
};

/** A large or frequently written subtree within a top-level subtree, such as `/kafka/brokers`. */
export const outlinePart = Type.Object(size, noExtraKeys);
export type OutlinePart = Static<typeof outlinePart>;

const name = Type.String({ maxLength: 200 });

/** Current state of a recipe (lock, election, queue, …), which the page renders as a sentence. */
export const recipeState = Type.Union([
  /** `path` is the znode of the lock. It may be anywhere within the top-level subtree that this state belongs to. */
  Type.Object(
    { kind: Type.Literal('lock'), path: znodePath, holder: orNull(name), waiting: Type.Integer() },
    noExtraKeys,
  ),
  Type.Object(
    { kind: Type.Literal('election'), path: znodePath, leader: orNull(name), next: orNull(name) },
    noExtraKeys,
  ),
  /** `claimed` is the number of items that consumers are processing; null if this queue does not use claims. */
  Type.Object(
    { kind: Type.Literal('queue'), path: znodePath, depth: Type.Integer(), claimed: orNull(Type.Integer()) },
    noExtraKeys,
  ),
  Type.Object(
    {
      kind: Type.Literal('group'),
      path: znodePath,
      members: Type.Integer(),
      /** Number of sessions; null if not all members were read. Present only if a session holds several members. */
      sessions: Type.Optional(known),
    },
    noExtraKeys,
  ),
  Type.Object({ kind: Type.Literal('configuration'), path: znodePath, version: Type.Integer() }, noExtraKeys),
]);
export type RecipeState = Static<typeof recipeState>;

/** Summary of a top-level subtree, such as `/kafka`. */
export const outlineApplication = Type.Object(
  {
    ...size,
    /** Number of writes in each recent interval of OUTLINE_STEP_MS, oldest first. Empty if unknown. */
    pace: Type.Array(Type.Integer()),
    /** Time of the last observed write; null if none was observed. */
    writtenAtMs: orNull(wallMs),
    /**
     * The largest subtrees below `path`, largest first. One more subtree may follow: among the remaining subtrees that
     * consist mostly of ephemeral nodes, the one that has the most.
     */
    parts: Type.Array(outlinePart),
    /** Null if no recipe was recognized at or below the path. */
    recipe: orNull(recipeState),
  },
  noExtraKeys,
);
export type OutlineApplication = Static<typeof outlineApplication>;

/** Writes at or below a path during the last minute. */
export const writeSum = Type.Object(
  {
    path: znodePath,
    created: Type.Integer(),
    deleted: Type.Integer(),
    changed: Type.Integer(),
    pace: Type.Array(Type.Integer()),
  },
  noExtraKeys,
);
export type WriteSum = Static<typeof writeSum>;

/**
 * A summary of the tree with a bounded size: the top-level subtrees (`applications`), and the largest subtrees within
 * each. The browser never gets the whole tree.
 */
export const outlineView = Type.Object(
  {
    /** When the tree was last read. Does not advance while no member answers. */
    readAtMs: wallMs,
    /** The znode whose children count as top-level subtrees: `/`, or a znode that contains almost the whole tree. */
    root: znodePath,
    /** Total number of znodes, excluding ZooKeeper's and Vivarium's internal ones. */
    znodes: known,
    /** Sorted by path. */
    applications: Type.Array(outlineApplication),
    /** Totals for the smaller children of `root` that are not listed in `applications`. */
    others: Type.Object({ count: Type.Integer(), znodes: known }, noExtraKeys),
    /** All znodes of the top-level subtrees, parents first; null if there are more than OUTLINE_NODES_MAX. */
    nodes: orNull(Type.Array(outlineNode)),
    /** Paths with most writes during the last minute, busiest first; null if the server does not report writes. */
    busiest: orNull(Type.Array(writeSum)),
    /** Writes to the whole tree during the last minute. `isPartial`: a part of that minute was not watched. */
    writes: Type.Optional(Type.Object({ total: Type.Integer(), isPartial: Type.Boolean() }, noExtraKeys)),
  },
  noExtraKeys,
);
export type OutlineView = Static<typeof outlineView>;
