import {
  backupOfMoment,
  COMPARISON_QUERY,
  type CounterPlan,
  type CountName,
  isFolderFormat,
  type JobItem,
  type JobView,
  SELECTION_QUERY,
  SKIP_COUNTS,
  writtenPaths,
} from '@vivarium/contract';
import { escapeInvisible, nameOf, parentOf } from '../path.ts';
import type { StatusLevel } from '../ui/notes/status.tsx';
import type { TranslateJob } from './en.ts';
import { en } from './en.ts';
import { isPartial } from './outcome.ts';
import { type Counts, isCount, isPreview, PLAN_WARNINGS, sumOf } from './plan-counts.ts';

export function jobTitle(job: JobView, t: TranslateJob): string {
  const own = ownTitle(job, t);
  if (own !== null) return own;
  const id = job.kind === 'restore' ? backupOfMoment(job.query ?? '') : null;
  if (id !== null) return t('restoreBackup', { path: escapeInvisible(job.path), id });
  return t(`kind.${job.kind}`, {
    path: sourceOf(job),
    target: escapeInvisible(job.target ?? ''),
    query: escapeInvisible(job.query ?? ''),
  });
}

/** Names what the user did, if the job's kind only names the mechanism. */
function ownTitle(job: JobView, t: TranslateJob): string | null {
  const { kind, path, target, query, isSubset } = job;
  if (isSubset && (kind === 'delete' || kind === 'copy' || kind === 'move' || kind === 'acl'))
    return t(`subset.${kind}`, { path: sourceOf(job), target: escapeInvisible(target ?? '') });
  if ((kind === 'cleanup' || kind === 'cleanupPlan') && query === SELECTION_QUERY)
    return t(kind === 'cleanup' ? 'subset.delete' : 'selection.cleanupPlan', { path: escapeInvisible(path) });
  if ((kind === 'import' || kind === 'importPlan') && query?.startsWith(COMPARISON_QUERY)) {
    const source = escapeInvisible(query.slice(COMPARISON_QUERY.length));
    return t(`comparison.${kind}`, { source, target: escapeInvisible(target ?? path) });
  }
  if ((kind === 'import' || kind === 'importPlan') && isFolderFormat(query))
    return t(`${query}.${kind}`, { target: escapeInvisible(target ?? path) });
  if ((kind === 'replace' || kind === 'replacePlan') && query === null)
    return t(`withheld.${kind}`, { path: escapeInvisible(path) });
  if (kind === 'edit' && job.state === 'done' && countOf(job, 'changed') > 0)
    return t('edit.saved', { n: countOf(job, 'changed'), path: escapeInvisible(path) });
  if (kind === 'export' && query === 'zip') return t('zip.export', { path: escapeInvisible(path) });
  if (kind === 'move' && target !== null && parentOf(target) === parentOf(path))
    return t('rename', { path: escapeInvisible(path), name: escapeInvisible(nameOf(target)) });
  return null;
}

/** Returns a job's path as text. The source of a copy from another ensemble begins with that ensemble's name. */
export function sourceOf({ kind, path, query }: JobView): string {
  return escapeInvisible(
    (kind === 'copy' || kind === 'copyPlan') && query !== null ? `${query}: ${path}` : path,
  );
}

/** Says how many jobs wait for approval, for another job and for the ensemble, and how many run. */
export function jobsHeading(jobs: readonly JobView[], t: TranslateJob): string[] {
  const held = jobs.filter(isHeld).length;
  const queued = jobs.filter(isQueued).length;
  const stalled = jobs.filter(({ state }) => state === 'waiting').length - held - queued;
  const running = jobs.filter(({ state }) => state === 'running').length;
  return [
    ...(held > 0 ? [t('heading.held', { n: held })] : []),
    ...(queued > 0 ? [t('heading.queued', { n: queued })] : []),
    ...(stalled > 0 ? [t('heading.waiting', { n: stalled })] : []),
    ...(running > 0 || held + queued + stalled === 0 ? [t('heading', { n: running })] : []),
  ];
}

type CountKey = Extract<keyof typeof en, `count.${string}`>;

/**
 * Returns the label of the job counter `name`, in singular or plural to match `n`. Unknown names are returned as is.
 */
export function countName(name: string, t: TranslateJob, n = 0): string {
  const one = `one.${name}`;
  const key = n === 1 && Object.hasOwn(en, one) ? one : `count.${name}`;
  return Object.hasOwn(en, key) ? t(key as CountKey) : name;
}

type WhatKey = Extract<keyof typeof en, `what.${string}`>;

/** Returns the label for an item in a job's result list. */
export function whatName(what: string, t: TranslateJob): string {
  const key = `what.${what}`;
  return Object.hasOwn(en, key) ? t(key as WhatKey) : countName(what, t);
}

export function countOf(job: Pick<JobView, 'counts'> | undefined, name: CountName): number {
  return job?.counts.find(([known]) => known === name)?.[1] ?? 0;
}

/** Returns how many znodes an import or a restore has written. */
export function writesOf(job: JobView): number {
  return countOf(job, 'created') + countOf(job, 'changed') + countOf(job, 'deleted');
}

/** Returns the translation key for a job's state. A finished job that left something undone is "partly done". */
export function stateKey(
  job: JobView,
): 'state.held' | 'state.partial' | 'state.planned' | 'state.rejected' | `state.${JobView['state']}` {
  if (isHeld(job)) return 'state.held';
  if (job.rejectedBy !== undefined) return 'state.rejected';
  if (job.state === 'done' && isPreview(job.kind)) return 'state.planned';
  return job.state === 'done' && isPartial(job) ? 'state.partial' : `state.${job.state}`;
}

export function stateLevel(job: JobView): StatusLevel {
  if (job.state === 'failed') return 'now';
  if (job.state === 'running') return 'advice';
  return job.state === 'done' && stateKey(job) !== 'state.partial' ? 'ok' : 'soon';
}

/** Returns the paths on which a job is known to need `edit`. The path of some jobs may lie above all of their writes. */
export function neededPaths(job: JobView): readonly string[] {
  return job.kind === 'undo' || job.kind === 'edit' || job.isSubset ? [] : writtenPaths(job);
}

/** Explains which changes remain if the job is cancelled. */
export function cancelSentence(job: JobView, t: TranslateJob): string {
  switch (job.kind) {
    case 'delete':
      return t('cancel.delete', { done: job.done, total: job.total ?? 0 });
    case 'cleanup':
      return t('cancel.delete', { done: countOf(job, 'deleted'), total: job.total ?? 0 });
    case 'copy':
    case 'move':
    case 'acl':
    case 'import':
    case 'edit':
    case 'replace':
    case 'restore':
    case 'undo':
      return t(`cancel.${job.kind}`);
    default:
      return t('cancel.look');
  }
}

/** Counts that the page states in sentences, or as an option of the preview. */
const IN_SENTENCES: readonly CountName[] = [
  'undoable',
  'undoTooLarge',
  'changesTooLarge',
  'undoLost',
  'counters',
  'kindUnknown',
  'likelyContainers',
  'aclNeeded',
  'aclIgnored',
  'quotasLeft',
  'overtaken',
  ...PLAN_WARNINGS,
];

/** Returns the counts that are above zero and have no sentence of their own. A skipped znode counts only under its reason. */
export function reportedCounts(counts: Counts): Counts {
  const explained = sumOf(counts, ...Object.values(SKIP_COUNTS));
  // The reasons come in the order of their first rows, so other counts would stand between them.
  const rank = (name: string): number => Number(isCount(name, 'skipped', ...Object.values(SKIP_COUNTS)));
  return counts
    .map(([name, n]): [string, number] => [name, isCount(name, 'skipped') ? n - explained : n])
    .filter(([name, n]) => n > 0 && !isCount(name, ...IN_SENTENCES))
    .sort(([a], [b]) => rank(a) - rank(b));
}

/** Whether a job is waiting for a second person's approval. */
export function isHeld({ state, fault }: JobView): boolean {
  return state === 'waiting' && fault?.code === 'APPROVAL_NEEDED';
}

/** Whether a job is waiting for another job that writes to the same subtree. */
export function isQueued({ state, fault }: JobView): boolean {
  return state === 'waiting' && fault?.code === 'TARGET_BUSY';
}

/** Returns what a job's counts and items say about sequence counters. */
export function countersOf(job: Pick<JobView, 'counts'>, items: readonly JobItem[] = []): CounterPlan {
  return {
    due: countOf(job, 'countersDue'),
    lost: countOf(job, 'countersLost'),
    lostPaths: items.filter(({ what }) => what === 'countersLost').map(({ path }) => path),
  };
}
