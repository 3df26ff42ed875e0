import Type, { type Static } from 'typebox';
import { moment } from '../activity/past.ts';
import { hex64, isMasked, noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';

/**
 * Kinds of recipes that the dashboard recognizes by the structure of their znodes. A read-write lock has the kind
 * `lock`; its participants differ in the access that they request.
 */
export const recipeKind = Type.Union([
  Type.Literal('lock'),
  Type.Literal('election'),
  Type.Literal('queue'),
  Type.Literal('group'),
  Type.Literal('configuration'),
]);
export type RecipeKind = Static<typeof recipeKind>;

/**
 * Confidence of the recipe detection. `certain`: the znodes have names that only this recipe uses. `likely`: the
 * subtree has the recipe's structure and a typical name. `possible`: only the structure matches. `told`: the user chose
 * the recipe ("treat as").
 */
export const recipeConfidence = Type.Union([
  Type.Literal('certain'),
  Type.Literal('likely'),
  Type.Literal('possible'),
  Type.Literal('told'),
]);
export type RecipeConfidence = Static<typeof recipeConfidence>;

/** Evidence by which a recipe was recognized. The page explains each kind of evidence in a sentence. */
export const recipeEvidence = Type.Union([
  /**
   * Children are named `_c_<uuid>-…`. Curator and Vivarium's client use this prefix to find their node again if the
   * reply to the create is lost.
   */
  Type.Literal('protectedNames'),
  /** Children carry the recipe's own prefix: `lock-`, `__READ__`, `__WRIT__`, `latch-`, `master-`, `qn-`, `queue-`. */
  Type.Literal('recipePrefix'),
  /** Children are ephemeral and numbered. */
  Type.Literal('sequentialEphemerals'),
  /** Children are numbered and outlive their sessions. */
  Type.Literal('sequentialPersistents'),
  /** Children are ephemeral, with names chosen by the clients instead of sequence numbers. */
  Type.Literal('namedEphemerals'),
  /** The node or an ancestor has a name typical of a recipe: locks, election, leader, queue, members, config. */
  Type.Literal('usualName'),
  /** The node has no children, and its data has been changed. */
  Type.Literal('changedLeaf'),
  Type.Literal('told'),
]);
export type RecipeEvidence = Static<typeof recipeEvidence>;

/** A participant in a lock or an election, represented by its sequential ephemeral node. */
export const recipeParticipant = Type.Object(
  {
    /** Name and path of the participant's znode, and the sequence number that determines its turn. */
    name: Type.String(),
    path: znodePath,
    number: Type.Integer(),
    /** Alias of the participant's session, as in the list of sessions; null if the node is not ephemeral. */
    session: orNull(Type.String()),
    /** When the participant joined: the ctime of its znode. */
    sinceMs: wallMs,
    /** When the participant acquired the lock or leadership; null while it waits. See also `heldSinceKind`. */
    heldSinceMs: orNull(wallMs),
    /**
     * Precision of `heldSinceMs`. `seen`: the dashboard observed the acquisition, or the parent's stat proves its time.
     * `atLeast`: the participant acquired the lock at some time between `sinceMs` and `heldSinceMs`.
     */
    heldSinceKind: orNull(Type.Union([Type.Literal('seen'), Type.Literal('atLeast')])),
    /** The czxid, which is the holder's fencing token. */
    token: hex64,
    /** The requested access to a read-write lock; null for other recipes. */
    access: orNull(Type.Union([Type.Literal('read'), Type.Literal('write')])),
    /** The znode whose deletion this participant waits for; null if the participant holds the lock. */
    watches: orNull(znodePath),
    /**
     * Whether the path in `watches` was inferred from the recipe's rules or observed as an actual watch on the server.
     */
    watchesHow: orNull(Type.Union([Type.Literal('inferred'), Type.Literal('observed')])),
    /** The znode's data as text, at most 200 characters; null if it has no data, binary data or masked data. */
    text: orNull(Type.String()),
    isMasked,
  },
  noExtraKeys,
);
export type RecipeParticipant = Static<typeof recipeParticipant>;

/** State of a lock: its holders and waiters in sequence order. `next` names the waiters that get the lock next. */
export const lockFacts = Type.Object(
  {
    kind: Type.Literal('lock'),
    isReadWrite: Type.Boolean(),
    /** Current holders: none, one, or several readers of a read-write lock. */
    holders: Type.Array(recipeParticipant),
    waiters: Type.Array(recipeParticipant),
    /** Znode names of the waiters that get the lock next. */
    next: Type.Array(Type.String()),
    /** Thundering herds: nodes whose deletion wakes several waiters at once. Normal only if the waiters are readers. */
    herds: Type.Array(Type.Object({ path: znodePath, waiters: Type.Integer() }, noExtraKeys)),
    /** Total number of holders and waiters; the lists are truncated at RECIPE_ROWS_MAX, unless all are requested. */
    total: Type.Integer(),
    /** Number of waiters, listed or not. */
    waiting: Type.Optional(Type.Integer()),
  },
  noExtraKeys,
);
export type LockFacts = Static<typeof lockFacts>;

/** The period during which one participant of an election recipe was the leader. */
export const recipeReign = Type.Object(
  {
    name: Type.String(),
    path: znodePath,
    text: orNull(Type.String()),
    isMasked,
    session: orNull(Type.String()),
    token: hex64,
    fromMs: wallMs,
    fromKind: Type.Union([Type.Literal('seen'), Type.Literal('atLeast')]),
    /** When the deletion of this leader's znode was observed; null while it still leads. */
    toMs: orNull(wallMs),
    /**
     * How the leadership ended: the leader's session `expired` or was `closed`, or its znode was `deleted`. This is
     * known only if the dashboard observes transactions. `by` is the session that deleted the znode; null if the
     * leader's own session did.
     */
    end: orNull(
      Type.Object(
        {
          how: Type.Union([Type.Literal('expired'), Type.Literal('closed'), Type.Literal('deleted')]),
          by: orNull(Type.String()),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type RecipeReign = Static<typeof recipeReign>;

export const electionFacts = Type.Object(
  {
    kind: Type.Literal('election'),
    leader: orNull(recipeParticipant),
    /** Standby candidates, in the order in which they will lead. */
    candidates: Type.Array(recipeParticipant),
    total: Type.Integer(),
    /** The leaders observed since `observedSinceMs`, oldest first. The last entry is the current leader. */
    lineage: Type.Array(recipeReign),
    observedSinceMs: wallMs,
  },
  noExtraKeys,
);
export type ElectionFacts = Static<typeof electionFacts>;

export const queueItem = Type.Object(
  {
    name: Type.String(),
    path: znodePath,
    number: Type.Integer(),
    /** When the item was added to the queue. */
    sinceMs: wallMs,
    dataLength: Type.Integer(),
    text: orNull(Type.String()),
    isMasked,
    /** Alias of the consumer session that has claimed this item; null if it is unclaimed. */
    claimedBy: orNull(Type.String()),
    claimedSinceMs: orNull(wallMs),
  },
  noExtraKeys,
);
export type QueueItem = Static<typeof queueItem>;

export const queueFacts = Type.Object(
  {
    kind: Type.Literal('queue'),
    /** Number of items. */
    depth: Type.Integer(),
    /** The oldest items, head first. */
    items: Type.Array(queueItem),
    /**
     * Items added and removed per second during the last `ratesOverMs`; null until the queue has been observed for long
     * enough.
     */
    inPerSecond: orNull(Type.Number()),
    outPerSecond: orNull(Type.Number()),
    ratesOverMs: orNull(Type.Number()),
    /**
     * Path of the znode below which consumers create a node for each item that they are processing; null if no such
     * znode was found.
     */
    claimsPath: orNull(znodePath),
  },
  noExtraKeys,
);
export type QueueFacts = Static<typeof queueFacts>;

export const groupMember = Type.Object(
  {
    id: Type.String(),
    path: znodePath,
    session: orNull(Type.String()),
    /** When the member joined the group: the ctime of its znode. */
    sinceMs: wallMs,
    text: orNull(Type.String()),
    isMasked,
  },
  noExtraKeys,
);

export const groupFacts = Type.Object(
  {
    kind: Type.Literal('group'),
    members: Type.Array(groupMember),
    total: Type.Integer(),
    /** Members that joined and left, oldest first, as observed since `observedSinceMs`. */
    moves: Type.Array(
      Type.Object(
        { atMs: wallMs, id: Type.String(), what: Type.Union([Type.Literal('joined'), Type.Literal('left')]) },
        noExtraKeys,
      ),
    ),
    observedSinceMs: wallMs,
  },
  noExtraKeys,
);
export type GroupFacts = Static<typeof groupFacts>;

export const configurationVersion = Type.Object(
  {
    version: Type.Integer(),
    mzxid: hex64,
    atMs: wallMs,
    dataLength: Type.Integer(),
    text: orNull(Type.String()),
    isMasked,
  },
  noExtraKeys,
);
export type ConfigurationVersion = Static<typeof configurationVersion>;

export const configurationFacts = Type.Object(
  {
    kind: Type.Literal('configuration'),
    current: configurationVersion,
    /** Versions observed since `observedSinceMs`, from the oldest to the current one. Some may have been missed. */
    versions: Type.Array(configurationVersion),
    observedSinceMs: wallMs,
  },
  noExtraKeys,
);
export type ConfigurationFacts = Static<typeof configurationFacts>;

/** State of a recipe. Times are by the server's wall clock; a page computes ages from `atMs`. */
export const recipeView = Type.Object(
  {
    path: znodePath,
    atMs: wallMs,
    /**
     * Recipe kind that the request asked for; null for auto-detection. `path` and `as` together identify this
     * `RecipeView`.
     */
    as: orNull(recipeKind),
    confidence: recipeConfidence,
    evidence: Type.Array(recipeEvidence),
    facts: Type.Union([
      lockFacts,
      electionFacts,
      queueFacts,
      groupFacts,
      configurationFacts,
      /** No recipe was detected at this path. A request can force a recipe kind with `as`. */
      Type.Object({ kind: Type.Literal('none') }, noExtraKeys),
    ]),
  },
  noExtraKeys,
);
export type RecipeView = Static<typeof recipeView>;

/**
 * Query of GET /api/recipes, which returns the recipe at `path`. The recipe's kind is detected from its znodes, unless
 * `as` specifies the kind.
 */
export const recipeQuery = Type.Object(
  { path: znodePath, as: Type.Optional(recipeKind), at: Type.Optional(moment) },
  noExtraKeys,
);

/** Summary of a recipe for the list of recipes. */
export const recipeSummary = Type.Object(
  {
    /** The lock holder or leader, identified by the data or name of its znode; null if there is none. */
    by: orNull(Type.String()),
    /** Session of the lock holder or leader. */
    session: orNull(Type.String()),
    /**
     * For a lock or election: when the lock or leadership was acquired. For a queue: when its oldest item was added.
     * For a configuration: when it last changed.
     */
    sinceMs: orNull(wallMs),
    /** Present if the time of the acquisition is not known exactly. It lies between this and `sinceMs`. */
    earliestSinceMs: Type.Optional(wallMs),
    /** Present if a session that holds the lock is also waiting for it. */
    isBehindOwnLock: Type.Optional(Type.Literal(true)),
    /** Number of waiting clients, of items in a queue, or of members in a group. */
    waiting: Type.Integer(),
    /** Growth of a queue, in items per second; null if unknown. */
    perSecond: orNull(Type.Number()),
  },
  noExtraKeys,
);
export type RecipeSummary = Static<typeof recipeSummary>;

/** A recipe in the list of search results. */
export const foundRecipe = Type.Object(
  {
    path: znodePath,
    kind: recipeKind,
    confidence: recipeConfidence,
    evidence: Type.Array(recipeEvidence),
    /** Number of the recipe's participants, queue items or group members; 0 for a configuration. */
    size: Type.Integer(),
    /** Current state of the recipe; absent until its znodes have been read. */
    summary: Type.Optional(recipeSummary),
  },
  noExtraKeys,
);
export type FoundRecipe = Static<typeof foundRecipe>;

/**
 * Query of GET /api/recipes/found, which searches the tree for subtrees that look like recipes. If `all` is set, even a
 * large tree is searched completely.
 */
export const foundQuery = Type.Object(
  { kind: Type.Optional(recipeKind), all: Type.Optional(Type.Literal('true')), at: Type.Optional(moment) },
  noExtraKeys,
);

export const foundRecipes = Type.Object(
  {
    atMs: wallMs,
    recipes: Type.Array(foundRecipe),
    /** Number of examined znodes. */
    looked: Type.Integer(),
    /** Whether the search ended after RECIPE_SEARCH_NODES_MAX znodes, so that there may be more recipes. */
    isPartial: Type.Boolean(),
  },
  noExtraKeys,
);
export type FoundRecipes = Static<typeof foundRecipes>;

/** If `all` is set, even a large subtree is searched completely. */
export const locksQuery = Type.Object({ path: znodePath, all: foundQuery.properties.all }, noExtraKeys);

export const foundLocks = Type.Object(
  {
    ...foundRecipes.properties,
    recipes: Type.Array(recipeView),
    /** Number of znodes that were not searched, because their ACLs deny reading. */
    denied: Type.Integer(),
  },
  noExtraKeys,
);
export type FoundLocks = Static<typeof foundLocks>;

/** A recipe that a page subscribes to. The server pushes each update as a stream change of kind `recipe`. */
export const followedRecipe = Type.Object({ path: znodePath, as: orNull(recipeKind) }, noExtraKeys);
export type FollowedRecipe = Static<typeof followedRecipe>;
