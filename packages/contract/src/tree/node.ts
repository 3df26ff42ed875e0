import Type, { type Static } from 'typebox';
import { moment, nodeDifference } from '../activity/past.ts';
import { CHILD_LISTS_MAX } from '../limits.ts';
import {
  base64Bytes,
  hex64,
  noExtraKeys,
  orNull,
  sessionName,
  version,
  wallMs,
  znodePath,
} from '../scalars.ts';

/** The stat of a znode; zxids are hex text. */
export const statView = Type.Object(
  {
    czxid: hex64,
    mzxid: hex64,
    pzxid: hex64,
    ctimeMs: wallMs,
    mtimeMs: wallMs,
    version,
    cversion: version,
    aversion: version,
    /**
     * Session that owns an ephemeral node. If the dashboard keeps a replica of the tree, this field also marks
     * containers (only the top bit set) and TTL nodes (top byte 0xff, then the TTL in ms); ordinary clients see 0 for
     * both.
     */
    ephemeralOwner: sessionName,
    dataLength: Type.Integer(),
    numChildren: Type.Integer(),
    /** Set if the stat comes from ClickHouse Keeper, where `cversion` and `pzxid` follow other rules. */
    isKeeper: Type.Optional(Type.Literal(true)),
  },
  noExtraKeys,
);
export type StatView = Static<typeof statView>;

export const aclView = Type.Object(
  { scheme: Type.String(), id: Type.String(), perms: Type.Integer() },
  noExtraKeys,
);
export type AclView = Static<typeof aclView>;

/** Query for one znode. With `at`, the znode is read as it was at that past time or zxid. */
export const nodeQuery = Type.Object({ path: znodePath, at: Type.Optional(moment) }, noExtraKeys);

/** Query to read a znode. `reveal` unmasks a masked value, which needs the right `reveal` and is audited. */
export const readNodeQuery = Type.Object(
  { path: znodePath, at: Type.Optional(moment), reveal: Type.Optional(Type.Literal('true')) },
  noExtraKeys,
);

/** Set if the only hidden hashes in an ACL are those of Vivarium's own login, which a write may name as `user:x`. */
const hidesOnlyOwnHash = Type.Optional(Type.Literal(true));

/** A znode as returned by one API request. `aclFault` is the error code if reading the ACL was denied. */
export const nodeView = Type.Object(
  {
    path: znodePath,
    data: base64Bytes,
    /** True if the znode has no data (null), as opposed to empty data. `data` is empty in both cases. */
    isNull: Type.Optional(Type.Boolean()),
    stat: statView,
    acl: Type.Array(aclView),
    aclFault: Type.Union([Type.String(), Type.Null()]),
    hidesOnlyOwnHash,
    /** Whether `stat.ephemeralOwner` reveals containers and TTL nodes. If not, they look like persistent nodes. */
    kindKnown: Type.Optional(Type.Boolean()),
    /** Whether `data` is empty because the configuration file hides the value. */
    isMasked: Type.Optional(Type.Boolean()),
    /** Whether a member returned the data, or the dashboard's replica while no member answers. Absent for the past. */
    readFrom: Type.Optional(Type.Union([Type.Literal('replica'), Type.Literal('connection')])),
    /** The server that returned the data: `host:port` as it was dialled, and with the host's IP address. */
    server: Type.Optional(Type.Object({ address: Type.String(), resolved: Type.String() }, noExtraKeys)),
    readAtMs: wallMs,
  },
  noExtraKeys,
);
export type NodeView = Static<typeof nodeView>;

/** ACL and stat of a znode whose ACL denies reading its data. The ADMIN permission is enough to read the ACL. */
export const accessView = Type.Object(
  {
    path: znodePath,
    /** Null if the ZooKeeper server refuses to return the stat without the READ permission. */
    stat: Type.Union([statView, Type.Null()]),
    acl: Type.Array(aclView),
    aclFault: Type.Union([Type.String(), Type.Null()]),
    hidesOnlyOwnHash,
  },
  noExtraKeys,
);
export type AccessView = Static<typeof accessView>;

export const childrenQuery = Type.Object(
  {
    path: znodePath,
    /** Pagination cursor: the name of the last child on the previous page; absent for the first page. */
    after: Type.Optional(Type.String({ maxLength: 65_536 })),
    /** Sort order; by default `name`. Sorting more than one page by time needs a local copy of the tree. */
    order: Type.Optional(Type.Union([Type.Literal('name'), Type.Literal('ctime'), Type.Literal('mtime')])),
    descending: Type.Optional(Type.Union([Type.Literal('true'), Type.Literal('false')])),
    at: Type.Optional(moment),
  },
  noExtraKeys,
);
export type ChildrenQuery = Static<typeof childrenQuery>;

/**
 * The largest znodes and subtrees, largest first. The lists are null if the dashboard has no replica of the tree; a
 * `sizes` job must then find them.
 */
export const largestNodes = Type.Object(
  {
    nodes: orNull(Type.Array(Type.Object({ path: znodePath, bytes: Type.Integer() }, noExtraKeys))),
    subtrees: orNull(
      Type.Array(Type.Object({ path: znodePath, bytes: Type.Integer(), nodes: Type.Integer() }, noExtraKeys)),
    ),
  },
  noExtraKeys,
);
export type LargestNodes = Static<typeof largestNodes>;

/**
 * Searches znodes by a part of their stored or decoded name. With `limit`, the answer has up to that many znodes, and
 * their `total`.
 */
export const findNodesBody = Type.Object(
  {
    name: Type.String({ minLength: 1, maxLength: 1_000 }),
    under: Type.Optional(znodePath),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 5_000 })),
  },
  noExtraKeys,
);
export type FindNodesBody = Static<typeof findNodesBody>;

/** Largest number of znodes that a search by name returns without a `limit`. */
export const FOUND_NODES_MAX = 20;

/** Znodes whose names contain the text, best first. `isComplete` is false if there may be more. */
export const foundNodes = Type.Object(
  {
    paths: Type.Array(znodePath),
    isComplete: Type.Boolean(),
    /** Number of all matches; null if only a part of the tree was searched. */
    total: Type.Optional(orNull(Type.Integer())),
  },
  noExtraKeys,
);
export type FoundNodes = Static<typeof foundNodes>;

/**
 * Difference from a past state of the tree: `what` is the change of the znode itself, and `below` is the number of
 * descendants that differ.
 */
const since = Type.Object({ what: nodeDifference, below: Type.Integer() }, noExtraKeys);

/**
 * A child znode as a row of the tree view. `stat` is null if an ACL denies reading the child, or if the child was
 * deleted after it was listed.
 */
export const childRow = Type.Object(
  {
    name: Type.String(),
    stat: Type.Union([statView, Type.Null()]),
    /** Present only when comparing with a past state. For a child added since then, `stat` is its current stat. */
    since: Type.Optional(since),
  },
  noExtraKeys,
);
export type ChildRow = Static<typeof childRow>;

export const childrenPage = Type.Object(
  {
    path: znodePath,
    /** Stat of the parent. */
    stat: statView,
    /** How the parent has changed; present only when comparing with a past state of the tree. */
    since: Type.Optional(since),
    /** Total number of children across all pages. */
    total: Type.Integer(),
    rows: Type.Array(childRow),
    more: Type.Boolean(),
    /** Whether the rows were read from the local replica of the tree or over the client connection. */
    readFrom: Type.Optional(Type.Union([Type.Literal('replica'), Type.Literal('connection')])),
    readAtMs: wallMs,
  },
  noExtraKeys,
);
export type ChildrenPage = Static<typeof childrenPage>;

export const childListsBody = Type.Object(
  {
    paths: Type.Array(znodePath, { maxItems: CHILD_LISTS_MAX }),
    /** Number of levels below `paths` whose znodes are listed too, if they have few children. */
    depth: Type.Integer({ minimum: 0, maximum: 10 }),
  },
  noExtraKeys,
);

/** The first page of several lists of children. A list is left out if it cannot be read, or if the answer is full. */
export const childLists = Type.Object({ pages: Type.Array(childrenPage) }, noExtraKeys);
