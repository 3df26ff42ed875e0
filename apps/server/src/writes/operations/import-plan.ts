import { importPlanBody } from '@vivarium/contract';
import { isWithin, matcherBelow, movedPath } from '@vivarium/jute';
import { recordMaskedUse } from '../../auth/access/record-reveal.ts';
import { apiError } from '../../base/faults.ts';
import { matchesSchema } from '../../base/matches-schema.ts';
import type { Principal } from '../../base/principal.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { requestedAclsOf } from '../acl/requested-acl.ts';
import type { JobContext } from '../jobs/job-context.ts';
import type { ChosenDeletes } from '../jobs/job-spec.ts';
import { syncWithLeader } from '../jobs/read-subtree.ts';
import { currentReaderOf } from '../plans/current-node.ts';
import { withoutEditorsLineBreak } from '../plans/line-break.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { StepChecks } from '../plans/step-checks.ts';
import { type ImportSource, ImportSources } from './import-sources.ts';
import { ExtraSubtrees, type PruneOptions, planPrune } from './prune-steps.ts';
import { TargetPlanner } from './target-planner.ts';

/** Plans creating the znodes of the uploads that are missing, overwriting those that differ, and on request pruning. */
export async function planImport(planning: PlannerContext<'importPlan' | 'import'>): Promise<void> {
  const { job, context, draft } = planning;
  // An import plans for itself only if an earlier release made its preview, which stored no steps.
  const preview = job.spec.kind === 'import' ? context.jobs.view(job.spec.body.plan) : null;
  const { deletes, isByViewer, ...body } = context.jobs.body(preview?.id ?? job.id, 'importPlan');
  if (!matchesSchema(importPlanBody, body)) throw apiError('PLAN_NOT_READY');
  // Nobody would have seen these deletes.
  if (preview !== null && (body.prune === true || deletes !== undefined)) throw apiError('PLAN_NOT_READY');
  draft.report.names('create', 'change', 'same', 'conflict', 'skipped', 'failed');
  const target = (preview ?? job.spec).target ?? (await context.uploads.head(body.upload)).root;
  const sources = await ImportSources.open(context, [body.upload, ...(body.overrides ?? [])], target);
  const { hasMask } = context.ensembleHandles.current.rules();
  job.usesMasked ||= sources.all.some(
    ({ upload }) => (context.uploads.maskedPaths.get(upload)?.size ?? 0) > 0,
  );
  const viewer = isByViewer ? job.author : undefined;
  const wasMasked = sources.all.map((source) => masksAtOrigin(context, source, viewer));
  await syncWithLeader(job, context);
  const checks = await StepChecks.open(job, context, target);
  const extras = body.prune === true ? new ExtraSubtrees(target) : null;
  const planner = new TargetPlanner(draft, {
    kind: 'import',
    isForeign: true,
    read: currentReaderOf(job, context),
    visibility: context.visibilityOf(job.author),
    requestedAcls: requestedAclsOf(context.ensembleHandles.current, job.author, checks.us),
    unmasks: ({ path, source = 0 }) => wasMasked[source]?.(path) === true && !hasMask(path),
    replacing(node, value) {
      const isEdited = sources.of(node).head.source === 'folder' && body.keepLineBreaks !== true;
      return isEdited && node.data !== null ? withoutEditorsLineBreak(node.data, value) : node.data;
    },
    checks,
    onCompared: (node, current) => extras?.see(node, current),
    // Only Vivarium's own export format distinguishes null data from empty data.
    isExact: sources.all.every(({ head }) => head.source === 'vivarium'),
    keepsAcls: body.keepAcls !== false,
    chosenAcl: body.acl,
    // Leave out what that preview may not have shown: a wider ACL, or a znode that was written after it.
    isUnseen: ({ stat }, isWider) => preview !== null && (isWider || stat.mtime > preview.startedAtMs),
  });
  const mayReveal = context.ensembleHandles.current.may(job.author, 'reveal');
  let isAudited = false;
  let hasContent = false;
  for await (const nodes of sources.nodes(draft, (lines) => job.advance(lines))) {
    for (const [index, node] of nodes.entries()) {
      hasContent ||= !node.isImplied && node.path !== target;
      if (extras !== null && node.isImplied && !hasMask(node.path) && (await sources.lacksData(node)))
        nodes[index] = { ...node, isImplied: false };
    }
    // Comparing a masked value with the file's confirms a guess, so it is audited before its result is counted.
    if (mayReveal && !isAudited && nodes.some(({ path }) => hasMask(path))) {
      await recordMaskedUse(context.ensembleHandles.current, target, job.author);
      isAudited = true;
    }
    await planner.add(nodes);
  }
  await planner.finish();
  if (deletes !== undefined) await planPrune(planning, checks, deletes.paths, optionsOf(deletes));
  if (extras === null) return;
  if (!hasContent) throw apiError('PRUNE_EMPTY');
  await planPrune(planning, checks, await extras.roots(planning), sources);
}

/** Returns whether the value that a source puts at a path of the tree is masked where it comes from. */
function masksAtOrigin(
  context: JobContext,
  { upload, head: { root, source, origin }, place }: ImportSource,
  viewer: Principal | undefined,
): MaskPredicate {
  const compared = context.uploads.maskedPaths.get(upload);
  const isExported = source === 'vivarium' || origin !== undefined;
  const isMaskedAtOrigin = context.ensembleHandles.masksOfExport(origin ?? {}, viewer);
  // The root of a ZIP archive is only the name of the exported znode.
  return (path) =>
    isWithin(path, place) &&
    (compared?.has(movedPath(path, place, root)) ??
      (isExported && isMaskedAtOrigin(movedPath(path, place, origin?.root ?? root))));
}

function optionsOf({ zxid, root, excluded }: ChosenDeletes): PruneOptions {
  const isExcluded = matcherBelow(root, excluded);
  return { seenUntilZxid: zxid, whyUnknown: (path) => (isExcluded(path) ? 'pruneExcluded' : null) };
}
