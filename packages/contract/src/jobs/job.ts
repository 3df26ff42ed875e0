import Type, { type Static } from 'typebox';
import { confirmationList, fault } from '../faults/fault.ts';
import { REASON_MIN, type ReadOnlyJob } from '../limits.ts';
import { noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { aclView } from '../tree/node.ts';
import { undoOffer, writeGuard } from '../writes/guard.ts';

export const jobKind = Type.Union([
  /** Examines a subtree before it is deleted; changes nothing. */
  Type.Literal('deletePlan'),
  Type.Literal('delete'),
  /** Examines a subtree before it is copied or moved; changes nothing. */
  Type.Literal('copyPlan'),
  Type.Literal('copy'),
  /** Copies the subtree, then deletes the original. A rename is a move within one parent. */
  Type.Literal('move'),
  Type.Literal('acl'),
  Type.Literal('export'),
  /** Compares an upload with the existing nodes; changes nothing. */
  Type.Literal('importPlan'),
  Type.Literal('import'),
  Type.Literal('search'),
  Type.Literal('sizes'),
  Type.Literal('undo'),
  /** Restores znodes to their state at an earlier point in time. */
  Type.Literal('restore'),
  /** Compares two subtrees; changes nothing. */
  Type.Literal('compare'),
  /** Chooses znodes below a path by a rule or a selection; changes nothing. */
  Type.Literal('cleanupPlan'),
  /** Deletes the znodes of a `cleanupPlan` that have not changed since. */
  Type.Literal('cleanup'),
  /** Plans an `acl` job; changes nothing. */
  Type.Literal('aclPlan'),
  /** Plans a `restore` job; changes nothing. */
  Type.Literal('restorePlan'),
  /** Plans a `replace` job; changes nothing. */
  Type.Literal('replacePlan'),
  /** Replaces the text of a search in the values that it found. */
  Type.Literal('replace'),
  /** Plans an `edit` job; changes nothing. */
  Type.Literal('editPlan'),
  /** Sets the values of several znodes in one transaction. */
  Type.Literal('edit'),
]);
export type JobKind = Static<typeof jobKind>;
export type WritingJob = Exclude<JobKind, ReadOnlyJob>;

export const jobState = Type.Union([
  Type.Literal('running'),
  /** The job waits for a connection, a quorum, an approval or another job, as its `fault` says. It can be cancelled. */
  Type.Literal('waiting'),
  /** The job has reached its end. If it left something undone, its `fault` is PARTLY_DONE. */
  Type.Literal('done'),
  /** The job was cancelled; changes that it had already made remain. */
  Type.Literal('cancelled'),
  /** An error stopped the job, or it could make none of its writes. `fault` is the reason. */
  Type.Literal('failed'),
  /** The dashboard's server stopped while the job was running. */
  Type.Literal('interrupted'),
]);
export type JobState = Static<typeof jobState>;

/** Plan of a job that waits for approval: its writes, its author and the reason. */
export const jobPlan = Type.Object(
  {
    /** Id of the person who asked, such as `local:ada`. This person cannot approve the job. */
    authorId: Type.String(),
    reason: orNull(Type.String()),
    ticket: orNull(Type.String()),
    /** When the request expires. */
    untilMs: wallMs,
    /** Roots of the subtrees that the job writes to. Approving needs the right `edit` on all of them. */
    paths: Type.Array(znodePath),
    /** Number of znodes that the job will write or delete. */
    nodes: Type.Integer(),
    /** The counts of the plan as [name, value] pairs, such as `['create', 12]`, with those of its warnings. */
    counts: Type.Array(Type.Tuple([Type.String(), Type.Integer()])),
    /** Id of the job that made the plan; absent if the waiting job made it. */
    preview: Type.Optional(Type.String()),
    /** For an import: whether it overwrites znodes that differ. */
    overwrite: Type.Optional(Type.Boolean()),
    /** For an `acl` job: the new ACL. Digest ids are masked as `user:x`. */
    acl: Type.Optional(Type.Array(aclView)),
    /** For a restore: whether it includes the descendants, and the time that it returns to (null if unknown). */
    below: Type.Optional(Type.Boolean()),
    pastMs: Type.Optional(orNull(wallMs)),
  },
  noExtraKeys,
);
export type JobPlan = Static<typeof jobPlan>;

/**
 * State of a background job. The keys of `counts` are documented per kind in bulk.ts, search.ts and transfer.ts.
 *
 * Every job that writes carries out a plan, whose rows /api/jobs/plan returns. A znode that has changed since the plan
 * is left alone, and counts as `changedSince`. Except in a clean-up it also counts as `failed`, and is a `failed` item
 * whose `detail` is BADVERSION, RECREATED, NODEEXISTS, NONODE, NOTEMPTY or PARENT_CHANGED. Its ancestors, which then
 * cannot be deleted, count as `keptParents` and are `kept` items; an import or a restore has them as `notWritten`.
 *
 * A write whose reply was lost, and whose result the job could not find afterwards, is also counted and listed as
 * `inDoubt`. So is a znode between whose value and ACL the job has stopped. The undo has a step for each.
 *
 * Every plan counts `undoable`: 1 if all of its job can be undone. If that is 0, another count says why:
 * - undoTooLarge: the undo record would exceed UNDO_BYTES_MAX, so none is stored.
 * - changesTooLarge: the same, except in an import that does not overwrite.
 * - one of UNDO_WARNINGS: the rows with that warning. The others can be undone.
 *
 * A job whose record still becomes too large stops, and counts the rest as `undoFull`. The undo of a damaged record is
 * partly done, and counts the steps that are known to be missing as `undoLost`.
 *
 * Jobs that create znodes, and their plans, also have these counts of sequence counters if they are above 0:
 * - countersDue (plans), countersRestored: parents whose counter is raised; counterSteps: by how much in all.
 * - countersLost: parents whose counter is left alone, because it is more than COUNTER_STEPS_MAX too low. Each is an
 *   item whose `detail` is the number that should come next. The job is then partly done, except for a move, which
 *   requires `guard.acceptLoss` instead.
 *
 * A counter that the job cannot read or raise counts as failed, and is an item `counterFailed`.
 */
export const jobView = Type.Object(
  {
    id: Type.String(),
    kind: jobKind,
    state: jobState,
    /** Id of the user who started the job. If nobody signed in, an alias of the browser session, such as `page-1`. */
    who: Type.String(),
    path: znodePath,
    /** Present if the job writes only selected or ticked znodes of its subtree. */
    isSubset: Type.Optional(Type.Literal(true)),
    /** Target path of a copy. */
    target: orNull(znodePath),
    /**
     * For a search or a replace, the search text; for a restore, the zxid or backup; for an undo, the undo id; for a
     * comparison, the other path; for a copy from another ensemble, the name of that ensemble; for an export or import of
     * files, `zip` or `folder`. See also `SELECTION_QUERY` and `COMPARISON_QUERY`. A replace has null for users who may
     * not see its search.
     */
    query: orNull(Type.String()),
    startedAtMs: wallMs,
    /** Present once a job that waited for approval was approved. It writes only from then on. */
    approvedAtMs: Type.Optional(wallMs),
    endedAtMs: orNull(wallMs),
    /** Progress: the number of znodes processed so far, and their total (null until it is known). */
    done: Type.Integer(),
    total: orNull(Type.Integer()),
    /** Recent throughput, in znodes per second. */
    perSecond: Type.Number(),
    /** Estimated remaining time; null until it can be estimated. */
    leftMs: orNull(Type.Number()),
    /** The job's counters as [name, value] pairs, such as `['deleted', 12]`, in a fixed order. */
    counts: Type.Array(Type.Tuple([Type.String(), Type.Integer()])),
    /** Present if an interrupted job's `done` and counts of writes are upper limits, because replies were not recorded. */
    isAtMost: Type.Optional(Type.Literal(true)),
    /** Present if the job was interrupted while it waited for approval. */
    wasWaiting: Type.Optional(Type.Literal(true)),
    /** Present if somebody other than its author canceled the job while it waited for approval. */
    rejectedBy: Type.Optional(Type.String()),
    /** Number of result items stored so far (at most JOB_ITEMS_MAX), and number of items found in total. */
    items: Type.Integer(),
    itemsFound: Type.Integer(),
    /**
     * Digest of what a finished plan expects, which a request to delete or to restore must include. A `compare` job has
     * the zxids of both sides at its start here.
     */
    digest: orNull(Type.String()),
    /** Why the job failed, waits or is only partly done. Changes that the job has already made are not rolled back. */
    fault: orNull(fault),
    /** Size of the file for download; null if there is none. */
    fileBytes: orNull(Type.Integer()),
    /** Whether the job can be resumed where it stopped. */
    canResume: Type.Boolean(),
    undo: orNull(undoOffer),
    /**
     * Present only while the job reads more slowly than it could: because the member's `latency` has risen, or to stay
     * within the `limit` that `watch.maxReadsPerSecond` sets.
     */
    holdsBack: Type.Optional(Type.Union([Type.Literal('latency'), Type.Literal('limit')])),
    /** The members whose `jute.maxbuffer` is unknown, if the job plans or makes a write above its default. */
    uncheckedMembers: Type.Optional(Type.Array(Type.String())),
    /** For a finished preview: the confirmations that its plan needs, if any. The job's request may need more. */
    confirmations: Type.Optional(confirmationList),
    /** Whether the job or its preview has read or compared a masked value. Absent in the jobs of earlier releases. */
    usesMasked: Type.Optional(Type.Boolean()),
    /** Present only while the job waits for approval. */
    plan: Type.Optional(jobPlan),
  },
  noExtraKeys,
);
export type JobView = Static<typeof jobView>;

export const jobQuery = Type.Object({ id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }) }, noExtraKeys);
/**
 * Query to download a job's file. A download link cannot send the authentication header, so it passes a single-use
 * token in `ticket` instead.
 */
export const jobFileQuery = Type.Object(
  {
    id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }),
    ticket: Type.Optional(Type.String({ maxLength: 128 })),
  },
  noExtraKeys,
);
export const jobList = Type.Object({ jobs: Type.Array(jobView) }, noExtraKeys);
export type JobList = Static<typeof jobList>;
export const jobResult = Type.Object({ job: jobView }, noExtraKeys);
export type JobResult = Static<typeof jobResult>;

export const jobItemsQuery = Type.Object(
  {
    id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }),
    /** Number of items to skip. */
    from: Type.Optional(Type.String({ pattern: '^[0-9]{1,6}$' })),
  },
  noExtraKeys,
);

/** One line of a job's result: a search match, a large node, a node that could not be deleted, … */
export const jobItem = Type.Object(
  {
    /** Outcome for this path, named like the keys of the job's `counts`, such as `failed`. */
    what: Type.String(),
    path: znodePath,
    /** Error code of a failure, alias of an ephemeral node's owner, or the text around a search match. */
    detail: orNull(Type.String()),
    /** Data size of the node, or of its whole subtree if this item describes a subtree. */
    bytes: orNull(Type.Integer()),
    /** Number of znodes in the subtree, including its root; null if this item does not describe a subtree. */
    nodes: orNull(Type.Integer()),
  },
  noExtraKeys,
);
export type JobItem = Static<typeof jobItem>;

export const jobItems = Type.Object(
  { from: Type.Integer(), items: Type.Array(jobItem), more: Type.Boolean() },
  noExtraKeys,
);
export type JobItems = Static<typeof jobItems>;

export const jobBody = Type.Object({ id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }) }, noExtraKeys);

/**
 * Approves a job that waits for a second person's approval. An admin may approve their own job by stating a reason in
 * the field `alone`.
 */
export const approveBody = Type.Object(
  {
    id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }),
    alone: Type.Optional(Type.String({ minLength: REASON_MIN, maxLength: 500 })),
  },
  noExtraKeys,
);

export const resumeBody = Type.Object(
  { id: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }), guard: Type.Optional(writeGuard) },
  noExtraKeys,
);
