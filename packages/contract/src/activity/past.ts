import Type, { type Static } from 'typebox';
import { memberCondition } from '../ensemble/member-condition.ts';
import { planTicks } from '../jobs/plan-ticks.ts';
import { localText } from '../local-text.ts';
import { hex64, noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { writeGuard } from '../writes/guard.ts';

const ZXID = '0x[0-9a-f]{1,16}';
const BACKUP = 'backup:[0-9A-Za-z][0-9A-Za-z._-]{0,79}';

/**
 * A point in the history of the tree, given as a zxid or as a time. A zxid means the state after that transaction. A
 * time (ms since 1970, or ISO 8601) means the state after the last transaction up to that time. `backup:ID` means the
 * tree of that backup, and needs the right to use backups.
 */
export const moment = Type.String({
  pattern: `^(${ZXID}|[0-9]{1,15}|[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]{5,12}(Z|[+-][0-9]{2}:[0-9]{2})|${BACKUP})$`,
});

/** A moment that always means the same tree: a zxid or a backup. */
export const fixedMoment = Type.String({ pattern: `^(${ZXID}|${BACKUP})$` });

/** Query for a read of the current state or, with `at`, of a past state. */
export const presentOrPast = Type.Object({ at: Type.Optional(moment) }, noExtraKeys);

export const momentQuery = Type.Object({ at: moment }, noExtraKeys);

/**
 * A transaction's zxid and its time by the leader's clock. `atMs` is null if the transaction's log is no longer kept.
 */
const txnTime = Type.Object({ zxid: hex64, atMs: orNull(wallMs) }, noExtraKeys);
export type TxnTimeView = Static<typeof txnTime>;

/** Result of looking up a past time or zxid: whether the tree can be read there, and the matching transaction. */
export const momentView = Type.Object(
  {
    state: Type.Union([
      /** The tree at the requested time can be read. */
      Type.Literal('kept'),
      /** The requested time is before the start of the recorded history. */
      Type.Literal('tooEarly'),
      /** Nothing was recorded at that time, because the dashboard's observer connection to the leader was down. */
      Type.Literal('gap'),
      /** No history is recorded, because the dashboard's observer connection to the leader is turned off. */
      Type.Literal('noTap'),
      /** Only for a backup: it is still being opened. Ask again. */
      Type.Literal('loading'),
    ]),
    /** The last transaction at or before the requested time; null if the tree at that time cannot be read. */
    txn: orNull(txnTime),
    /** The earliest point in the history at which the tree can be read; null if there is no history. */
    from: orNull(txnTime),
    /** While a backup is `loading` without a replica: the number of live znodes read so far, to compare it. */
    znodesRead: Type.Optional(Type.Integer()),
    /** Set for a moment at which Apache was writing the snapshot that the tree is built from. It has some later changes. */
    isFuzzy: Type.Optional(Type.Literal(true)),
    /** Present for a backup. Its tree is not of one moment unless `isExact`. */
    backup: Type.Optional(Type.Object({ id: Type.String(), isExact: Type.Boolean() }, noExtraKeys)),
  },
  noExtraKeys,
);
export type MomentView = Static<typeof momentView>;

/**
 * The leader and the members at a past moment, derived from recorded events. `leader` is null if the leader of that
 * epoch was not recorded.
 */
export const pastMembers = Type.Object(
  {
    /** Epoch at the requested time, taken from the zxid. */
    epoch: orNull(Type.Integer()),
    leader: orNull(Type.String()),
    /** The current members, with the roles that they had at the requested time; empty if the leader is unknown. */
    members: Type.Array(
      Type.Object(
        {
          name: Type.String(),
          role: Type.Union([
            Type.Literal('leader'),
            Type.Literal('follower'),
            Type.Literal('observer'),
            Type.Literal('down'),
            /** It was not seen to serve, and not known to be out. */
            Type.Literal('unknown'),
          ]),
          /** Absent if no state was recorded for that time. */
          condition: Type.Optional(memberCondition),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type PastMembers = Static<typeof pastMembers>;

/** Difference between a znode and its earlier state. */
export const nodeDifference = Type.Union([
  Type.Literal('same'),
  Type.Literal('changed'),
  Type.Literal('removed'),
  Type.Literal('added'),
]);

export const pastNodeQuery = Type.Object({ path: znodePath, at: moment }, noExtraKeys);

/** Query fields to compare a subtree at the moment `at` with the later moment `with` (default: now). */
const compared = { path: znodePath, at: moment, with: Type.Optional(moment) };

export const pastChangesQuery = Type.Object(compared, noExtraKeys);

/** Query for one page of a znode's children in a diff of two moments; `after` is the previous page's last child. */
export const pastChildrenQuery = Type.Object(
  { ...compared, after: Type.Optional(Type.String({ maxLength: 65_536 })) },
  noExtraKeys,
);

/**
 * The last change in a subtree before a point in time, and the first change after it; each is null if there is none.
 */
export const pastSteps = Type.Object({ before: orNull(txnTime), after: orNull(txnTime) }, noExtraKeys);
export type PastSteps = Static<typeof pastSteps>;

/** Maximum number of entries in `PastChanges.list`. The totals also count the differences that are not listed. */
export const DIFFERENCES_MAX = 100;

/**
 * Changes in a subtree between two points in time. `removed`, `changed` and `added` are numbers of znodes. In `list`, a
 * removed or added subtree is a single entry.
 */
export const pastChanges = Type.Object(
  {
    removed: Type.Integer(),
    changed: Type.Integer(),
    added: Type.Integer(),
    /** Whether the comparison stopped early because there are too many differences. */
    isCut: Type.Boolean(),
    list: Type.Array(
      Type.Object({ path: znodePath, what: nodeDifference, nodes: Type.Integer() }, noExtraKeys),
    ),
  },
  noExtraKeys,
);
export type PastChanges = Static<typeof pastChanges>;

/** Applications at or around a path whose other data may not fit their znodes of an earlier moment. */
export const restoreWarnings = Type.Object(
  {
    warnings: Type.Array(
      Type.Object(
        {
          /** Id of the application, such as `kafka`, and its root znode. */
          kind: Type.String(),
          root: znodePath,
          /** A short sentence that names the application; `text` says what can break and what to do. */
          title: localText,
          text: localText,
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type RestoreWarning = Static<typeof restoreWarnings>['warnings'][number];

/**
 * Starts a `restorePlan` job, which stores the plan of a restore. Its `counts` are: create, change, same, conflict (now
 * ephemeral or of another kind), skipped (ephemeral in the past state), hidden, failed, bytes.
 */
export const restorePlanBody = Type.Object(
  {
    path: znodePath,
    at: fixedMoment,
    below: Type.Boolean(),
    /** With `below`: also deletes the znodes that did not exist then. They count as `delete`, or else as `kept`. */
    prune: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type RestorePlanBody = Static<typeof restorePlanBody>;

/**
 * Request body that starts a `restore` job, which resets znodes to a past state. Znodes created since then are
 * deleted only if its `plan` was made with `prune`.
 *
 * The job's `counts` are: created, changed, same, kept, skipped (ephemeral in the past state), failed. `kept` counts
 * znodes that are left alone because they are now ephemeral or of another kind. The job's result lists the kept and
 * failed znodes.
 */
export const restoreBody = Type.Object(
  {
    path: znodePath,
    /** Zxid of the past state to restore, or the backup; from the restore plan. */
    at: fixedMoment,
    /** Whether to restore everything below the path too. */
    below: Type.Boolean(),
    /** Id of a finished `restorePlan` job with the same path, `at` and `below`. */
    plan: Type.Optional(Type.String({ pattern: '^[a-z0-9-]{1,40}$' })),
    /** Digest from the restore plan. Without `plan`, the restore fails if any of the znodes has changed since. */
    digest: Type.String({ pattern: '^[0-9a-f]{64}$' }),
    /** The znode's name, typed by the user to confirm; required to write more than `TYPED_NAME_ABOVE` znodes. */
    typedName: Type.Optional(Type.String({ maxLength: 65_536 })),
    /** The rows of the plan that the user checked or unchecked. */
    ticks: Type.Optional(planTicks),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type RestoreBody = Static<typeof restoreBody>;
