import Type, { type Static } from 'typebox';
import { noExtraKeys, znodePath } from '../scalars.ts';
import { childSelection, selectedPaths, selectionMarks } from '../tree/children.ts';
import { aclView } from '../tree/node.ts';
import { writeGuard } from '../writes/guard.ts';
import { planTicks } from './plan-ticks.ts';

const planId = Type.String({ pattern: '^[a-z0-9-]{1,40}$' });
const copyKind = Type.Union([Type.Literal('copy'), Type.Literal('move')]);
/** Name of the ensemble that has the source of a copy, if it is not the one that gets the request. */
const sourceEnsemble = Type.Optional(Type.String({ maxLength: 200 }));
const treeAcl = Type.Array(aclView, { minItems: 1, maxItems: 100 });

/**
 * Starts a `deletePlan` job, which examines a subtree before it is deleted. The job's `counts` are:
 * - persistent, ephemeral, container, ttl: znodes by kind. If the dashboard has no replica of the tree, containers
 *   and TTL nodes count as persistent.
 * - owners: sessions that own ephemeral nodes.
 * - watches: known watches of other clients that may fire, also those on ancestors; absent if unknown.
 * - bytes: size of the data.
 * - hidden: znodes that could not be read, for example because their ACL denies it.
 * - remaining, if above 0: znodes that are known to stay, such as unreadable ones and their ancestors.
 * - forbidden, if above 0: further znodes that will stay unless the servers do not check ACLs, as with `skipACL`.
 * - undoable: 1 if the delete can be undone, otherwise 0.
 * - kindUnknown, if above 0: persistent znodes that may be containers or TTL nodes.
 * - likelyContainers, if above 0: those of them that look like containers.
 * - countersLost, if above 0: parents whose sequence counter an undo would not restore.
 *
 * The job lists every znode as an item, with its kind in `what`. An ephemeral node's item also has the alias
 * that the dashboard shows in place of the owner's session id.
 */
export const deletePlanBody = Type.Object({ path: znodePath }, noExtraKeys);
export type DeletePlanBody = Static<typeof deletePlanBody>;

/**
 * Starts a `delete` job for a subtree. The job's `counts` are: deleted, gone (deleted by another client meanwhile),
 * failed. Its result lists the znodes that could not be deleted.
 */
export const deleteTreeBody = Type.Object(
  {
    /** Id of the finished `deletePlan` job. */
    plan: planId,
    /** Digest of the subtree from the `deletePlan` job. The delete fails if the subtree has changed since. */
    digest: Type.String({ pattern: '^[0-9a-f]{64}$' }),
    /** The znode's name, typed by the user to confirm; required to delete more than `TYPED_NAME_ABOVE` znodes. */
    typedName: Type.Optional(Type.String({ maxLength: 65_536 })),
    /** Whether to delete ephemeral nodes too. Required if the `deletePlan` job found any ephemeral nodes. */
    ephemeralsToo: Type.Optional(Type.Boolean()),
    /** The rows of the plan that the user checked or unchecked. */
    ticks: Type.Optional(planTicks),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type DeleteTreeBody = Static<typeof deleteTreeBody>;

/**
 * Starts a `copyPlan` job, which examines a subtree before it is copied or moved. Its `counts` are: nodes, kindUnknown
 * (znodes that are copied as persistent ones, but may be containers or TTL nodes), and those of sequence counters.
 *
 * With `target`, it makes the plan of that copy or move, and needs the same rights. It then also counts create, delete,
 * skipped (ephemerals), failed (znodes that cannot be copied) and, if above 0, likelyContainers (as in a `deletePlan`)
 * and quotasLeft (quotas that a move leaves at the old paths; each is an item).
 *
 * A copy from another `ensemble` needs a `target`, and the right `export` there. A move cannot cross ensembles.
 *
 * With `paths` or a `selection`, only those subtrees are copied, within one ensemble. `target` may then exist, and each
 * gets the place below it that it has below `path`.
 */
export const copyPlanBody = Type.Object(
  {
    path: znodePath,
    target: Type.Optional(znodePath),
    kind: Type.Optional(copyKind),
    ensemble: sourceEnsemble,
    paths: Type.Optional(selectedPaths),
    marks: Type.Optional(selectionMarks),
    selection: Type.Optional(childSelection),
  },
  noExtraKeys,
);
export type CopyPlanBody = Static<typeof copyPlanBody>;

/**
 * Starts a `copy` or `move` job. Its `counts` are: copied, same (the copy already existed), skipped (ephemerals),
 * failed. A move also counts deleted and gone (deleted by another client meanwhile).
 *
 * A move whose plan counts countersLost or quotasLeft requires `guard.acceptLoss`. With `plan`, the request is
 * otherwise rejected with MOVE_LOSES. Without `plan`, the job fails with that code before its first write.
 */
export const copyTreeBody = Type.Object(
  {
    kind: copyKind,
    path: znodePath,
    /** Path of the copy; it must not exist, unless `plan` is that of a selection. Missing parents are created. */
    target: znodePath,
    ensemble: sourceEnsemble,
    /** Id of a finished `copyPlan` job with the same kind, source and target. Without it, the job makes its own plan. */
    plan: Type.Optional(planId),
    /** The rows of the plan that the user checked or unchecked. */
    ticks: Type.Optional(planTicks),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type CopyTreeBody = Static<typeof copyTreeBody>;

/** Starts an `aclPlan` job. Its `counts` are: change, same (the znode already has this ACL), failed. */
export const aclPlanBody = Type.Object({ path: znodePath, acl: treeAcl }, noExtraKeys);
export type AclPlanBody = Static<typeof aclPlanBody>;

/**
 * Starts an `acl` job, which sets one ACL on every znode of a subtree. Its `counts` are: set, same (the znode already
 * had this ACL), failed.
 */
export const aclTreeBody = Type.Object(
  {
    path: znodePath,
    acl: treeAcl,
    /** Id of a finished `aclPlan` job with the same path and ACL. Without it, the job makes its own plan. */
    plan: Type.Optional(planId),
    /** The rows of the plan that the user checked or unchecked. */
    ticks: Type.Optional(planTicks),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type AclTreeBody = Static<typeof aclTreeBody>;
