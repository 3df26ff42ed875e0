import Type, { type Static } from 'typebox';
import { hex64, noExtraKeys, orNull, version, wallMs, znodePath } from '../scalars.ts';
import { aclView } from '../tree/node.ts';
import { undoQuery } from '../writes/guard.ts';
import { historyQuery, nodeVersion } from './txn.ts';

/** Writes to a znode that have no undo record, such as those of other clients. Its versions reveal them. */
export const otherWrites = Type.Object(
  {
    /** The fate of the znode itself; null if it is still the same one. */
    znode: orNull(Type.Union([Type.Literal('created'), Type.Literal('deleted'), Type.Literal('recreated')])),
    /** Numbers of writes of the data and of the ACL. */
    data: Type.Integer(),
    acl: Type.Integer(),
  },
  noExtraKeys,
);
export type OtherWrites = Static<typeof otherWrites>;

/** A change of one znode that was made through Vivarium. */
export const ownChange = Type.Object(
  {
    /** Undo id of the write or of its job. */
    id: Type.String(),
    change: nodeVersion.properties.change,
    /** Null in the records of earlier releases. */
    who: orNull(Type.String()),
    /** By the clock of Vivarium's server. */
    atMs: wallMs,
    czxid: orNull(hex64),
    /** Data version after the change, or the ACL version for `acl`; -1 for `deleted`. */
    version,
    isUndo: Type.Boolean(),
    isUndone: Type.Boolean(),
    /** Whether no reply was recorded, so that the write may not have happened. */
    isUnconfirmed: Type.Boolean(),
    /** Events between the previous change and this one. */
    othersBefore: orNull(otherWrites),
  },
  noExtraKeys,
);
export type OwnChange = Static<typeof ownChange>;

export const ownHistoryQuery = Type.Object({ path: znodePath }, noExtraKeys);

export const ownHistory = Type.Object(
  {
    /** Oldest first. */
    changes: Type.Array(ownChange),
    /** Whether older changes are left out. */
    more: Type.Boolean(),
    /** Events after the last change. */
    othersSince: orNull(otherWrites),
    /** Size of all undo records of the ensemble, and the size above which the oldest are deleted. */
    bytes: Type.Integer(),
    bytesMax: Type.Integer(),
  },
  noExtraKeys,
);
export type OwnHistory = Static<typeof ownHistory>;

export const changedValuesQuery = Type.Object(
  { ...undoQuery.properties, ...historyQuery.properties },
  noExtraKeys,
);

/** Base64, or null for no data. Absent if the znode did not exist, or if the value is not kept or is withheld. */
const keptData = Type.Optional(orNull(Type.String()));

/** What a write or a job did to one znode. `data` and `acl` are both null if no record of that is kept. */
export const changedValues = Type.Object(
  {
    data: orNull(
      Type.Object(
        {
          change: nodeVersion.properties.change,
          before: keptData,
          after: keptData,
          /** `acl`: the znode's ACL refuses Vivarium's login today, or the ACL of that time does. */
          withheld: orNull(Type.Union([Type.Literal('acl'), Type.Literal('masked')])),
        },
        noExtraKeys,
      ),
    ),
    /** Digest ids are masked as `user:x`. */
    acl: orNull(
      Type.Object({ before: Type.Array(aclView), after: Type.Optional(Type.Array(aclView)) }, noExtraKeys),
    ),
  },
  noExtraKeys,
);
export type ChangedValues = Static<typeof changedValues>;
