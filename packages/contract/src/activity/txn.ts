import Type, { type Static } from 'typebox';
import { base64Bytes, hex64, noExtraKeys, orNull, version, wallMs, znodePath } from '../scalars.ts';

/** A committed transaction. Paths whose ACL denies the dashboard read access are left out. */
export const txnView = Type.Object(
  {
    zxid: hex64,
    /** Time by the leader's clock. */
    atMs: wallMs,
    /** Alias of the session. Unlike the session id, it is not a credential. */
    session: Type.String(),
    cxid: Type.Integer(),
    /** create, setData, multi, closeSession, …; `error` for a failed transaction. */
    op: Type.String(),
    paths: Type.Array(znodePath),
    /** Number of paths omitted from `paths` because the dashboard may not read them. */
    hiddenPaths: Type.Integer(),
    bytes: Type.Integer(),
  },
  noExtraKeys,
);
export type TxnView = Static<typeof txnView>;

/** Maximum number of versions in one response about a znode's history; the newest ones are returned. */
export const VERSIONS_MAX = 200;
/**
 * Limit for the total data in one response about a znode's history, in bytes. Once it is reached, older versions are
 * sent without data.
 */
export const VERSION_BYTES_MAX = 4 * 1_048_576;

/** Query for a znode's history. `reveal` unmasks masked values, which needs the right `reveal` and is audited. */
export const historyQuery = Type.Object(
  { path: znodePath, reveal: Type.Optional(Type.Literal('true')) },
  noExtraKeys,
);

/** State of a znode after one transaction. */
export const nodeVersion = Type.Object(
  {
    txn: txnView,
    change: Type.Union([
      Type.Literal('created'),
      Type.Literal('data'),
      Type.Literal('acl'),
      Type.Literal('deleted'),
    ]),
    /** The znode's version after the transaction; -1 if the transaction does not record the version. */
    version,
    /** Null if the node was deleted, or if the data is left out for the reason in `withheld`. */
    data: orNull(base64Bytes),
    /** True if this version has no data (null), as opposed to empty data. `data` is empty in both cases. */
    isNull: Type.Optional(Type.Boolean()),
    dataLength: Type.Integer(),
    /** Why `data` is left out. */
    withheld: orNull(
      Type.Union([
        Type.Literal('acl'),
        Type.Literal('size'),
        Type.Literal('unchanged'),
        Type.Literal('masked'),
      ]),
    ),
  },
  noExtraKeys,
);
export type NodeVersion = Static<typeof nodeVersion>;

export const nodeHistory = Type.Object(
  {
    path: znodePath,
    /** Oldest first. */
    versions: Type.Array(nodeVersion),
    more: Type.Boolean(),
    keptFrom: orNull(hex64),
  },
  noExtraKeys,
);
export type NodeHistory = Static<typeof nodeHistory>;
