import { EXCLUDE_PATTERNS_MAX, type ExportBody } from '@vivarium/contract';
import { isWithin, isWithinAny, movedPath, parentOf } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';
import { namesOf } from '../../base/mask-pattern.ts';
import { systemPathOf } from '../../writes/jobs/ensemble-handles.ts';
import type { Job } from '../../writes/jobs/job.ts';
import type { ReadJobContext } from '../../writes/jobs/job-context.ts';
import { readSubtree, type SubtreeNode } from '../../writes/jobs/read-subtree.ts';
import { markedBy, selectedTops } from '../../writes/jobs/selection.ts';
import { releasedCleanupSteps } from '../../writes/plans/cleanup-file.ts';
import { StoredPlan } from '../../writes/plans/plan-file.ts';
import { patternMatcher, relativePatterns } from '../../writes/transfer/exclude-patterns.ts';

/**
 * Returns the znodes that an export asks for, in chunks, parents first.
 * @param onProtected is told the top of the servers' own znodes, which are of no use in another ensemble
 * @param onExcluded is told the top of each excluded subtree, possibly before its parent is returned
 */
export async function exportedNodes(
  job: Job<'export'>,
  context: ReadJobContext,
  onProtected: (path: string) => void,
  onExcluded?: (path: string) => void,
): Promise<AsyncGenerator<SubtreeNode[]>> {
  const { path: root } = job.spec;
  const isChosen = await chosenPaths(job, context);
  const isChecked = markedBy(job.spec.body.marks);
  const patterns = excludePatternsOf(job.spec.body);
  const matches = patternMatcher(patterns);
  // A read that is repeated after a lost connection asks again.
  const excluded = new Set<string>();
  const only = (path: string): boolean => {
    if (isChosen?.(path) === false || !isChecked({ op: 'create', path }) || excluded.has(path)) return false;
    if (patterns.length === 0 || !matches(namesOf(movedPath(path, root, '/')))) return true;
    excluded.add(path);
    job.add('excluded');
    job.item('excluded', path, {});
    onExcluded?.(path);
    return false;
  };
  const except = root === '/' ? [systemPathOf(context)] : [];
  for (const path of except) if (only(path)) onProtected(path);
  return readSubtree(job, context, root, {
    data: context.visibilityOf(job.author).hides,
    acl: true,
    except,
    only,
  });
}

/** Returns the `exclude` patterns of an export, relative to its root. @throws BAD_EXCLUDE */
export function excludePatternsOf({ path, exclude = [] }: ExportBody): string[] {
  const patterns = [...new Set(exclude.flatMap((typed) => relativePatterns(path, typed)))];
  if (patterns.length > EXCLUDE_PATTERNS_MAX) throw apiError('BAD_REQUEST', { about: 'too many patterns' });
  return patterns;
}

/** Whether an export has only chosen znodes of its subtree. */
export function isSelection({ selection, paths, plan, marks = [] }: ExportBody): boolean {
  return (selection ?? paths ?? plan) !== undefined || marks.some(({ isTicked }) => !isTicked);
}

/** Returns which paths an export of a selection or of a clean-up's preview includes; undefined for a whole subtree. */
async function chosenPaths(
  job: Job<'export'>,
  context: ReadJobContext,
): Promise<((path: string) => boolean) | undefined> {
  const body = job.spec.body;
  const { path: root, plan } = body;
  const paths = new Set([root]);
  const include = (path: string): void => {
    for (let at = path; isWithin(at, root) && !paths.has(at); at = parentOf(at)) paths.add(at);
  };
  const selected = await selectedTops(context.listings, body);
  if (selected !== null) {
    const tops = new Set(selected);
    for (const top of tops) include(top);
    return (path) => paths.has(path) || isWithinAny(path, tops);
  }
  if (plan === undefined) return undefined;
  const stored =
    context.jobs.view(plan).kind === 'cleanupPlan' ? await StoredPlan.open(context.jobs.folder(plan)) : null;
  await stored?.verify();
  for await (const { path } of stored?.steps() ?? (await releasedCleanupSteps(context.jobs, plan)))
    include(path);
  return (path) => paths.has(path);
}
