import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { auditRecord } from './audit.ts';
import { right, role } from './right.ts';

const name = Type.String({ maxLength: 200 });

/** Asks whether a user has a right. Without `right`, the response only lists the user's rights. */
export const accessQuery = Type.Object(
  {
    /** User id as in the configuration file, such as `local:ada`. Default: the requesting user. */
    who: Type.Optional(name),
    right: Type.Optional(right),
    /** Name of the ensemble on which the right is checked. */
    on: Type.Optional(name),
    /** Path of the znode on which the right is checked. */
    at: Type.Optional(znodePath),
  },
  noExtraKeys,
);

/** One condition of an access check. If access is denied, the last condition with `isMet: false` is the reason. */
export const accessStep = Type.Union([
  /** The user name or group by which an access rule matches the user; null if no rule does. */
  Type.Object(
    { kind: Type.Literal('name'), isMet: Type.Boolean(), name: orNull(Type.String()) },
    noExtraKeys,
  ),
  /**
   * The role that the user has on the ensemble, and the line number of the access rule that grants it. Both are null if
   * no rule grants a role.
   */
  Type.Object(
    { kind: Type.Literal('line'), isMet: Type.Boolean(), role: orNull(role), line: orNull(Type.Integer()) },
    noExtraKeys,
  ),
  /** The lowest role that grants the requested right. */
  Type.Object({ kind: Type.Literal('role'), isMet: Type.Boolean(), role }, noExtraKeys),
  /** The paths to which the user's access rule limits writes; empty if it allows none. */
  Type.Object(
    { kind: Type.Literal('path'), isMet: Type.Boolean(), below: Type.Array(znodePath) },
    noExtraKeys,
  ),
]);
export type AccessStep = Static<typeof accessStep>;

/** A person who has the right that the user lacks. */
export const accessHelper = Type.Object(
  {
    id: Type.String(),
    name: Type.String(),
    role,
    /** When this person last used the dashboard; null if unknown, or hidden from the requesting user. */
    seenMs: orNull(wallMs),
    isHere: Type.Boolean(),
  },
  noExtraKeys,
);
export type AccessHelper = Static<typeof accessHelper>;

export const accessAnswer = Type.Object(
  {
    isAllowed: Type.Boolean(),
    steps: Type.Array(accessStep),
    /** People who have the right, most recently online first. Empty if `isAllowed` is true. */
    helpers: Type.Array(accessHelper),
  },
  noExtraKeys,
);
export type AccessAnswer = Static<typeof accessAnswer>;

/** Ensembles on which a user has the same rights through the same rules. */
export const accessRow = Type.Object(
  {
    ensembles: Type.Array(
      Type.Object(
        { name: Type.String(), title: orNull(Type.String()), tag: orNull(Type.String()) },
        noExtraKeys,
      ),
    ),
    role: orNull(role),
    /** User names and groups through which the access rules give the user this role. */
    through: Type.Array(Type.String()),
    rights: Type.Array(right),
    /** Subtrees to which the user's writes are limited; empty if there is no limit. */
    below: Type.Array(znodePath),
  },
  noExtraKeys,
);
export type AccessRow = Static<typeof accessRow>;

export const accessPage = Type.Object(
  {
    /**
     * The user whose access is shown. Null for a user who signed in with the URL printed at startup, because access
     * rules do not apply to that user.
     */
    who: orNull(
      Type.Object(
        {
          id: Type.String(),
          name: Type.String(),
          /** The user's groups that appear in a rule. */
          groups: Type.Array(Type.String()),
          /**
           * The user's groups that appear in no rule. Such groups are the usual reason why a user sees no ensembles.
           */
          unusedGroups: Type.Array(Type.String()),
          /** The OpenID provider left out the user's groups because there are too many. */
          areGroupsOmitted: Type.Optional(Type.Boolean()),
        },
        noExtraKeys,
      ),
    ),
    rows: Type.Array(accessRow),
    /** Access rules of the configuration file that match the user. */
    lines: Type.Array(
      Type.Object(
        {
          role,
          to: Type.Array(Type.String()),
          on: Type.Array(Type.String()),
          below: Type.Array(znodePath),
          /** Present if the rule has `below` without a path. */
          writesNowhere: Type.Optional(Type.Literal(true)),
          line: Type.Integer(),
        },
        noExtraKeys,
      ),
    ),
    /** Result of the access check; null if the query has no `right`. */
    answer: orNull(accessAnswer),
    /** The user's latest actions in the audit log, newest first. */
    actions: Type.Array(auditRecord),
    /** People whose access the requesting user may look up. Empty unless the requesting user is an admin. */
    people: Type.Array(Type.Object({ id: Type.String(), name: Type.String() }, noExtraKeys)),
  },
  noExtraKeys,
);
export type AccessPage = Static<typeof accessPage>;
