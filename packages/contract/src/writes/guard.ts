import Type, { type Static } from 'typebox';
import { right, role } from '../access/right.ts';
import { hex64, noExtraKeys, orNull, version, wallMs, znodePath } from '../scalars.ts';
import { writeWarnings } from './write-warnings.ts';

/**
 * Write protection. `open`: writes are sent at once. `review`: the user must review each one first. `locked`: writes
 * are refused.
 */
export const safeMode = Type.Union([Type.Literal('open'), Type.Literal('review'), Type.Literal('locked')]);
export type SafeMode = Static<typeof safeMode>;

/** Confirmations and reasons that accompany every write. */
export const writeGuard = Type.Object(
  {
    /** Whether the user has reviewed the exact operation. If not, writes in review mode fail with REVIEW_NEEDED. */
    reviewed: Type.Optional(Type.Boolean()),
    /** Reason for the write and its ticket in an issue tracker; both go to the audit log. */
    reason: Type.Optional(Type.String({ maxLength: 500 })),
    ticket: Type.Optional(Type.String({ maxLength: 100 })),
    /**
     * The protected prefix, typed by the user as a confirmation. Without it, writes at or below that prefix fail with
     * PROTECTED.
     */
    confirm: Type.Optional(znodePath),
    /** Confirms a move that loses a sequence counter or a quota. Without it, such a move fails with MOVE_LOSES. */
    acceptLoss: Type.Optional(Type.Boolean()),
    /**
     * Confirms setting an ACL that nobody could change again (LOCKS_EVERYBODY), or that the dashboard could not change
     * again (LOCKS_DASHBOARD), or of which ClickHouse Keeper drops entries (KEEPER_DROPS_ACL). Without this
     * confirmation, the write fails with that error code.
     */
    lockOut: Type.Optional(Type.Boolean()),
    /**
     * The members whose `jute.maxbuffer` the user vouches for. A write above the default limit fails with LIMIT_UNKNOWN
     * if another member cannot be checked. That error's `about` lists them all.
     */
    uncheckedMembers: Type.Optional(Type.Array(Type.String({ maxLength: 500 }), { maxItems: 256 })),
    /**
     * Confirms a restore or an undo that writes masked values back to a path without a mask. Without it, the request
     * fails with UNMASKS.
     */
    unmask: Type.Optional(Type.Boolean()),
    /**
     * Confirms a save, delete, move, import, replace or ACL change that would harm a known application, such as Kafka.
     * Without it, the write fails with HARMS_APPLICATION.
     */
    harmful: Type.Optional(Type.Boolean()),
    /** Confirms a shell command that cannot be undone. Without it, the command fails with IRREVERSIBLE. */
    irreversible: Type.Optional(Type.Boolean()),
    /**
     * Confirms saving over a masked value. Without it, the save fails with OVERWRITES_MASKED, because a script that
     * reads such a value gets empty data, and would write back what it made of that.
     */
    overwriteMasked: Type.Optional(Type.Boolean()),
    /** Confirms an import that would otherwise fail with BREAKS_SYNTAX or ADDS_CONFLICT_MARKER. */
    allowBroken: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type WriteGuard = Static<typeof writeGuard>;

/** Fingerprint of an ensemble's data: the latest zxid, and a sample znode (null if there is none). */
const treeMark = Type.Object(
  {
    zxid: hex64,
    node: orNull(Type.Object({ path: znodePath, czxid: hex64, ctimeMs: wallMs }, noExtraKeys)),
  },
  noExtraKeys,
);

/**
 * After opening a new session, the dashboard found a znode tree that does not match the ensemble's known fingerprint.
 * Writes are blocked until a user says whether it is the same ensemble.
 */
export const treeDoubt = Type.Object({ expected: treeMark, found: treeMark }, noExtraKeys);
export type TreeDoubt = Static<typeof treeDoubt>;

/** A user's role and rights on one ensemble. */
export const accessHere = Type.Object(
  {
    /** Id of the user as written in access rules, such as `local:ada`. */
    id: Type.Optional(Type.String()),
    /** Null if the user has no role on this ensemble. */
    role: orNull(role),
    rights: Type.Array(right),
    /** The user may write only at and below these paths. With the right `edit`, an empty list means everywhere. */
    below: Type.Array(znodePath),
    /** Present if the role may write, but its rules name no path of this ensemble. `rights` then lacks `edit`. */
    writesNowhere: Type.Optional(Type.Literal(true)),
  },
  noExtraKeys,
);
export type AccessHere = Static<typeof accessHere>;

export const guardView = Type.Object(
  {
    /** Name of the ensemble connection. The user must type this name to unlock writes. */
    connection: Type.String(),
    /** The selected write protection: open, review or locked. */
    mode: safeMode,
    /** Time at which a temporary unlock of writes expires; null if writes are not temporarily unlocked. */
    unlockedUntilMs: orNull(wallMs),
    /** Only in the response to `unlock`: the ID with which `lock` ends just this unlock. */
    unlockId: Type.Optional(Type.String()),
    /** Writes at and below these paths must be confirmed. Always contains `/zookeeper`. */
    prefixes: Type.Array(znodePath),
    /** Present only while the znode tree differs from its stored fingerprint, so this may be a different ensemble. */
    doubt: Type.Optional(treeDoubt),
    /** Set if the stored safe mode and protected paths were damaged, until a user chooses a mode. The mode is `locked`. */
    isFileDamaged: Type.Optional(Type.Literal(true)),
    /** Tag of the ensemble, such as PROD. */
    tag: Type.Optional(Type.String()),
    /**
     * Reason and issue ticket that this user entered to unlock writes. Only set if each user must unlock separately.
     */
    unlock: Type.Optional(Type.Object({ reason: Type.String(), ticket: Type.String() }, noExtraKeys)),
    /** Whether every write needs a reason and a ticket from an issue tracker. */
    needsReason: Type.Optional(Type.Boolean()),
    /** Whether a second person must approve writes to whole subtrees. */
    needsApproval: Type.Optional(Type.Boolean()),
    /** The paths of `mask:`. Only sent to users who may unlock, and only if there are any. */
    masks: Type.Optional(Type.Array(Type.String())),
    /** The error that keeps the current vivarium.yaml from being applied. Only sent to admins. */
    configFault: Type.Optional(Type.String()),
    /** Probable mistakes in the configuration, in the words of the log. Only sent to admins, and only if there are any. */
    configWarnings: Type.Optional(Type.Array(Type.String())),
    /** Masks and protected paths that match no znode. Only sent to users who may unlock, and only if there are any. */
    unmatched: Type.Optional(
      Type.Array(
        Type.Object(
          { kind: Type.Union([Type.Literal('mask'), Type.Literal('protect')]), path: Type.String() },
          noExtraKeys,
        ),
      ),
    ),
    /** Rights of the signed-in user. Absent if the user signed in with the URL that the server prints at startup. */
    access: Type.Optional(accessHere),
  },
  noExtraKeys,
);
export type GuardView = Static<typeof guardView>;

export const guardBody = Type.Union([
  /** Sets the write protection mode. To change it from `locked`, the user must unlock writes first. */
  Type.Object({ action: Type.Literal('mode'), mode: safeMode }, noExtraKeys),
  /**
   * Unlocks writes for 15 minutes. If each user must unlock separately, `reason` needs at least `REASON_MIN`
   * characters.
   */
  Type.Object(
    {
      action: Type.Literal('unlock'),
      name: Type.String({ maxLength: 1_000 }),
      reason: Type.Optional(Type.String({ maxLength: 500 })),
      ticket: Type.Optional(Type.String({ maxLength: 100 })),
    },
    noExtraKeys,
  ),
  /** Ends the user's unlocks: those in `unlockIds`, or else all of them. */
  Type.Object(
    {
      action: Type.Literal('lock'),
      unlockIds: Type.Optional(Type.Array(Type.String({ maxLength: 100 }), { maxItems: 100 })),
    },
    noExtraKeys,
  ),
  /** Replaces the list of protected paths; `/zookeeper` is always protected. */
  Type.Object(
    { action: Type.Literal('protect'), prefixes: Type.Array(znodePath, { maxItems: 100 }) },
    noExtraKeys,
  ),
  /**
   * The user's answer to whether an unexpected znode tree (`treeDoubt`) belongs to the same ensemble.
   * - `same`: it does. The tree was changed from outside, for example by restoring a backup.
   * - `new`: it is another ensemble, which starts with no jobs and no undos. The protected paths are kept.
   */
  Type.Object(
    { action: Type.Literal('accept'), ensemble: Type.Union([Type.Literal('same'), Type.Literal('new')]) },
    noExtraKeys,
  ),
]);
export type GuardBody = Static<typeof guardBody>;

/** An undo that is available for a finished action until `untilMs`. */
export const undoOffer = Type.Object(
  {
    id: Type.String(),
    /** Number of writes that the undo would make. */
    writes: Type.Integer(),
    untilMs: wallMs,
  },
  noExtraKeys,
);
export type UndoOffer = Static<typeof undoOffer>;

export const undoQuery = Type.Object({ id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }) }, noExtraKeys);

/** Effect of a restore or an undo on the sequence counters of parents. */
export const counterPlan = Type.Object(
  {
    /** Number of parents whose counter will be raised. */
    due: Type.Integer(),
    /** Number of parents whose counter stays too low, because it is more than COUNTER_STEPS_MAX behind. */
    lost: Type.Integer(),
    /** The first ten of those parents. */
    lostPaths: Type.Array(znodePath),
  },
  noExtraKeys,
);
export type CounterPlan = Static<typeof counterPlan>;

/** Preview of an undo: the writes that it would make. `steps` lists at most the first 100. */
export const undoView = Type.Object(
  {
    id: Type.String(),
    /** The common ancestor of all writes, including those that `steps` does not list. */
    path: znodePath,
    writes: Type.Integer(),
    /** Set if the znodes cannot be read now, so that no step is known to be skipped. */
    isUnchecked: Type.Optional(Type.Boolean()),
    /** Number of znodes that come back as persistent ones, but may have been containers or TTL nodes; absent if 0. */
    kindUnknown: Type.Optional(Type.Integer()),
    /** Absent if no sequence counter is too low after the writes. */
    counters: Type.Optional(counterPlan),
    /** Number of znodes whose earlier ACL permits something that the current one does not; absent if 0. */
    wider: Type.Optional(Type.Integer()),
    /** Number of masked values that the undo writes to paths without a mask; absent if 0. */
    unmasked: Type.Optional(Type.Integer()),
    /** Least number of steps that a damaged record has lost, so that the undo is partial; absent if 0. */
    lost: Type.Optional(Type.Integer()),
    /** Set if the undo is too large to be undone in turn. */
    isFinal: Type.Optional(Type.Boolean()),
    /** Up to ten parents that do not exist. With `lost`, the undo creates them; otherwise their children cannot return. */
    missingParents: Type.Optional(Type.Array(znodePath)),
    /** Whether all writes share one transaction, as in the undo of a save. */
    isAtomic: Type.Optional(Type.Boolean()),
    /** Up to ten parents that have been removed since the write. The undo creates them as they were. */
    restoredParents: Type.Optional(Type.Array(znodePath)),
    steps: Type.Array(
      Type.Object(
        {
          op: Type.Union([
            Type.Literal('create'),
            Type.Literal('setData'),
            Type.Literal('delete'),
            Type.Literal('setACL'),
            Type.Literal('setQuota'),
          ]),
          path: znodePath,
          /** Version that the znode must still have for this step to succeed; null for `create` and `setQuota`. */
          expectsVersion: orNull(version),
          isWider: Type.Optional(Type.Boolean()),
          /** Set if the znode has changed since the write, so that the undo leaves it as it is. */
          isSkipped: Type.Optional(Type.Boolean()),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type UndoView = Static<typeof undoView>;

export const undoBody = Type.Object(
  { id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }), guard: Type.Optional(writeGuard) },
  noExtraKeys,
);
export type UndoBody = Static<typeof undoBody>;

/**
 * Result of an undo. A single write is undone immediately; `undo` then offers to revert the undo itself. Several writes
 * are undone by the background job `job`, and the offer is in that job's `JobView.undo`.
 */
export const undoResult = Type.Object(
  { job: orNull(Type.String()), undo: Type.Optional(undoOffer), warnings: writeWarnings },
  noExtraKeys,
);
export type UndoResult = Static<typeof undoResult>;
