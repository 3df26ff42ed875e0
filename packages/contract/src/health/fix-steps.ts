import Type, { type Static } from 'typebox';
import { localText } from '../local-text.ts';
import { noExtraKeys, orNull } from '../scalars.ts';

const kind = <Kind extends string>(name: Kind) => ({ kind: Type.Literal(name) });
const lines = Type.Record(Type.String(), Type.String());

/** A procedure of the manual: restart members one by one, replace one member's data, or restore the ensemble. */
export const procedure = Type.Union([
  Type.Literal('restart'),
  Type.Literal('replace'),
  Type.Literal('restore'),
]);
export type Procedure = Static<typeof procedure>;

/** The action of a step, for programs. It applies to each of the step's members, in their order. */
const fixAction = Type.Union([
  /** Changes nothing. */
  Type.Object(kind('look'), noExtraKeys),
  Type.Object(kind('stop'), noExtraKeys),
  /** Starts the members. As soon as a majority runs, each must serve before the next one starts. */
  Type.Object(kind('start'), noExtraKeys),
  /** Restarts one member after the other, each when the one before serves again. */
  Type.Object(kind('restart'), noExtraKeys),
  /** Waits until the members serve. */
  Type.Object(kind('wait'), noExtraKeys),
  /** Edits zoo.cfg. The keys of `add` are written only if the file lacks them. */
  Type.Object(
    { ...kind('configure'), set: lines, add: lines, remove: Type.Array(Type.String()) },
    noExtraKeys,
  ),
  /**
   * Runs a line of a POSIX shell; without members, on the machine of Vivarium. The fix ends if it fails. In `dataLogDir`
   * with `isIfSeparate`, it is left out where that folder is `dataDir`.
   */
  Type.Object(
    {
      ...kind('run'),
      command: Type.String(),
      folder: orNull(Type.Union([Type.Literal('dataDir'), Type.Literal('dataLogDir')])),
      isIfSeparate: Type.Optional(Type.Literal(true)),
    },
    noExtraKeys,
  ),
  /** Stores the tree that each member serves as a backup below the folder `to`. */
  Type.Object({ ...kind('export'), to: Type.String() }, noExtraKeys),
  /** Work outside ZooKeeper for which there is no general command, such as `stopClients` or `freeSpace`. */
  Type.Object({ ...kind('byHand'), task: Type.String() }, noExtraKeys),
]);
export type FixAction = Static<typeof fixAction>;

/** One step of a change of the members. Its text names the members, and `copy` is derived from `action`. */
export const fixStep = Type.Object(
  {
    /** `host:port` of the members on which it is done. */
    members: Type.Array(Type.String()),
    action: fixAction,
    text: localText,
    /** The command or the lines of configuration. */
    copy: orNull(Type.String()),
    /** How to see that it worked. */
    check: orNull(localText),
  },
  noExtraKeys,
);
export type FixStep = Static<typeof fixStep>;

const serverId = Type.String({ pattern: '^[0-9]{1,15}$' });

/** A change of the members without `reconfig`. It adds or replaces the server `id`, or without `at` removes it. */
export const membershipQuery = Type.Object(
  {
    id: serverId,
    /** Host, quorum port and election port of the new server. */
    at: Type.Optional(Type.String({ pattern: '^[^\\s,;]+:[0-9]{1,5}:[0-9]{1,5}$', maxLength: 300 })),
    /** Set if the new server takes the place of a member with the same id. */
    replaces: Type.Optional(Type.Literal('true')),
  },
  noExtraKeys,
);
export type MembershipQuery = Static<typeof membershipQuery>;

/** Numbers of voters that may fail without a loss of the quorum. They are negative if there is no quorum. */
const quorumMargins = Type.Object(
  {
    during: Type.Integer(),
    after: Type.Integer(),
    /** Number of voters afterwards. */
    voters: Type.Integer(),
  },
  noExtraKeys,
);
export type QuorumMargins = Static<typeof quorumMargins>;

/** The steps of a change of the members. */
export const membershipPlan = Type.Object(
  {
    steps: Type.Array(fixStep),
    /** Whether the change cannot begin. The steps then say why. */
    isBlocked: Type.Boolean(),
    /** The margins while one member at a time restarts, and after the change; null if it is blocked. */
    margins: Type.Union([quorumMargins, Type.Null()]),
  },
  noExtraKeys,
);
export type MembershipPlan = Static<typeof membershipPlan>;
