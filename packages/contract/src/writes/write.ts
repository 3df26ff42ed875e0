import Type, { type Static } from 'typebox';
import { fault } from '../faults/fault.ts';
import { base64Bytes, hex64, noExtraKeys, version, znodePath } from '../scalars.ts';
import { aclView, statView } from '../tree/node.ts';
import { undoOffer, writeGuard } from './guard.ts';
import { writeWarnings } from './write-warnings.ts';

export const createKind = Type.Union([
  Type.Literal('persistent'),
  Type.Literal('ephemeral'),
  Type.Literal('persistent-sequential'),
  Type.Literal('ephemeral-sequential'),
  Type.Literal('container'),
  Type.Literal('ttl'),
  Type.Literal('ttl-sequential'),
]);
export type CreateKind = Static<typeof createKind>;

/** If true, an empty `data` is stored as no data (null). Ignored if `data` is not empty. */
const isNull = Type.Optional(Type.Boolean());

export const createBody = Type.Object(
  {
    path: znodePath,
    data: base64Bytes,
    isNull,
    kind: createKind,
    /** For the two TTL kinds only: the node is deleted once it is childless and unchanged for this long, ms. */
    ttlMs: Type.Optional(Type.Integer({ minimum: 1, maximum: 1_099_511_627_775 })),
    /** Default: the ACL of the nearest existing ancestor. If that cannot be inherited, the error is ACL_NEEDED. */
    acl: Type.Optional(Type.Array(aclView, { minItems: 1, maxItems: 100 })),
    /** Whether to create missing parents too, as persistent nodes with the same ACL. */
    parents: Type.Optional(Type.Boolean()),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type CreateBody = Static<typeof createBody>;

export const inheritedAclQuery = Type.Object({ parent: znodePath }, noExtraKeys);

/** The ACL that new children of a znode get by default. It is empty if the user must choose one. */
export const inheritedAcl = Type.Object(
  {
    /** The parent or, if that is missing, its nearest existing ancestor. */
    path: znodePath,
    acl: Type.Array(aclView),
  },
  noExtraKeys,
);
export type InheritedAcl = Static<typeof inheritedAcl>;

/** Path of the created node; for a sequential node it includes the number. */
export const createResult = Type.Object(
  { path: znodePath, undo: Type.Optional(undoOffer), warnings: writeWarnings },
  noExtraKeys,
);
export type CreateResult = Static<typeof createResult>;

export const setBody = Type.Object(
  {
    path: znodePath,
    data: base64Bytes,
    isNull,
    /** The znode's version as the user last read it, to detect concurrent changes. */
    version,
    /** The creation zxid as the user last read it. Needed because `version` restarts at 0 when a node is recreated. */
    czxid: hex64,
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type SetBody = Static<typeof setBody>;

export const setResult = Type.Object(
  { stat: statView, undo: Type.Optional(undoOffer), warnings: writeWarnings },
  noExtraKeys,
);
export type SetResult = Static<typeof setResult>;

export const deleteBody = Type.Object(
  { path: znodePath, version, czxid: hex64, guard: Type.Optional(writeGuard) },
  noExtraKeys,
);
export type DeleteBody = Static<typeof deleteBody>;

/** Result of a delete. `undo` is absent for an ephemeral node, which cannot be recreated for its owner's session. */
export const deleteResult = Type.Object({ path: znodePath, undo: Type.Optional(undoOffer) }, noExtraKeys);
export type DeleteResult = Static<typeof deleteResult>;

/** A single write with a value of `bytes` bytes. */
export const sizeCheckQuery = Type.Object(
  {
    op: Type.Union([Type.Literal('create'), Type.Literal('setData')]),
    path: znodePath,
    bytes: Type.String({ pattern: '^[0-9]{1,9}$' }),
  },
  noExtraKeys,
);

/** The warnings that the write would return, or the TOO_LARGE with which it would fail. */
export const sizeCheck = Type.Object({ warnings: Type.Array(fault) }, noExtraKeys);
