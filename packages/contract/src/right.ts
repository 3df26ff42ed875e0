import Type, { type Static } from 'typebox';

/**
 * A right that a route, a message or a command needs. Users who sign in get their rights from roles. A session opened
 * with the printed sign-in URL has all rights, unless the URL was created with fewer.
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
  /** Contact other servers to test a connection. A role has this right if it has the right `admin`. */
  Type.Literal('connections'),
  /** Download subtrees as a file. */
  Type.Literal('export'),
  /** Unlock a locked ensemble, and choose its safe mode and protected paths. */
  Type.Literal('unlock'),
  /** See masked values. */
  Type.Literal('reveal'),
  /** Read the audit records of others. */
  Type.Literal('audit'),
  /** Manage tokens and sessions, and read the configuration without its secrets. */
  Type.Literal('admin'),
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
