import Type, { type Static } from 'typebox';
import { hex64, noExtraKeys, orNull, version, znodePath } from '../scalars.ts';
import { undoOffer, writeGuard } from '../writes/guard.ts';
import { aclView, statView } from './node.ts';

export const aclBody = Type.Object(
  {
    path: znodePath,
    acl: Type.Array(aclView, { minItems: 1, maxItems: 100 }),
    /** The znode's `aversion` and creation zxid as the user last read them, to detect concurrent changes. */
    aversion: version,
    czxid: hex64,
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type AclBody = Static<typeof aclBody>;

export const aclResult = Type.Object({ stat: statView, undo: orNull(undoOffer) }, noExtraKeys);
export type AclResult = Static<typeof aclResult>;

/**
 * Credentials for the dashboard's own ZooKeeper session. They are sent to ZooKeeper and apply until that session ends.
 * They are never stored or logged.
 */
export const authBody = Type.Object(
  {
    scheme: Type.String({ minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9_-]+$' }),
    /** For digest: `user:password`. */
    auth: Type.String({ minLength: 1, maxLength: 4_096 }),
  },
  noExtraKeys,
);
export type AuthBody = Static<typeof authBody>;

export const identityQuery = Type.Object({ path: Type.Optional(znodePath) }, noExtraKeys);

/** Identities of the dashboard's session, as reported by ZooKeeper. Null if the server is older than 3.7. */
export const identityView = Type.Object(
  {
    identities: orNull(Type.Array(Type.Object({ scheme: Type.String(), id: Type.String() }, noExtraKeys))),
    /** Permission bits that the ACL of the asked znode gives them; missing if they cannot be known. */
    perms: Type.Optional(Type.Integer()),
  },
  noExtraKeys,
);
export type IdentityView = Static<typeof identityView>;
