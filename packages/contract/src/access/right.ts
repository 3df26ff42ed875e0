import Type, { type Static } from 'typebox';

/**
 * A permission that a route, a message or a command requires. Users who sign in get their rights from roles. The
 * sign-in URL printed in the terminal grants all rights, unless it was created with fewer.
 */
export const right = Type.Union([
  /** View the ensemble's state, the tree and znode data, and search them. */
  Type.Literal('view'),
  /** Change znodes and ACLs, and import. */
  Type.Literal('edit'),
  /** Close sessions, and control members. */
  Type.Literal('operate'),
  /** Set quotas, and turn the canary (the session that measures write outages) on or off. */
  Type.Literal('maintain'),
  /** Run four-letter commands that are expensive for a member. */
  Type.Literal('inspect'),
  /** Contact other servers to test a connection. Every role with the `admin` right also has this right. */
  Type.Literal('connections'),
  /** Download subtrees as a file. */
  Type.Literal('export'),
  /** Unlock a locked ensemble, and choose its safe mode and protected paths. */
  Type.Literal('unlock'),
  /** See znode values that are normally masked. */
  Type.Literal('reveal'),
  /** Read the audit records of other users. */
  Type.Literal('audit'),
  /** Manage tokens and sessions, and read the configuration without its secrets. */
  Type.Literal('admin'),
  /** Make, open, download, pin and delete backups. No role includes it: an access rule needs `backups: true`. */
  Type.Literal('backup'),
]);
export type Right = Static<typeof right>;

/** User roles, lowest first. Each role includes all rights of the roles before it. */
export const role = Type.Union([
  Type.Literal('viewer'),
  Type.Literal('editor'),
  Type.Literal('operator'),
  Type.Literal('admin'),
]);
export type Role = Static<typeof role>;
