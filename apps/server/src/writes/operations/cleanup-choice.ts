import { setImmediate as pause } from 'node:timers/promises';
import type { OwnerLookup, OwningApplication } from '@vivarium/applications';
import { inParallel } from '@vivarium/base';
import { OPEN_ACL } from '@vivarium/client';
import { type CleanupRule, type CountName, JOB_NODES_MAX, KEEPER_SYSTEM_PATH } from '@vivarium/contract';
import { isWithin, joinPath, parentOf, type Stat } from '@vivarium/jute';
import { apiError, asFaultError } from '../../base/faults.ts';
import { ChangeTimes } from '../../tree/listing/change-times.ts';
import { replicaTree } from '../../tree/replica-tree.ts';
import { orNull, type Refusal, type TreeReader } from '../../tree/tree-reader.ts';
import { UsageEvaluator, whyOwned } from '../../tree/unused.ts';
import { collectFromTree, type Visit } from '../../tree/walk.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { readSubtree, STATS_ONLY, type SubtreeNode, syncWithLeader, upToDate } from '../jobs/read-subtree.ts';
import { selectedTops } from '../jobs/selection.ts';
import { everythingOf, mismatchCode } from '../plans/step.ts';
import { CleanupNotes } from './cleanup-notes.ts';
import { type CurrentSelection, readSelection } from './read-selection.ts';

const CHUNK = 2_000;
const IN_FLIGHT = 16;
/** Number of znodes elsewhere in the tree that are read to date changes of children. */
const SAMPLE_NODES = 2_000;

export type CleanupCandidate = Pick<SubtreeNode, 'path' | 'stat' | 'made' | 'storedAcl'>;

/** The common part of the two ways to choose znodes. */
interface Survey {
  readonly job: Job<'cleanupPlan'>;
  readonly context: JobContext;
  readonly owners: OwnerLookup;
  readonly notes: CleanupNotes;
  readonly isProtected: (path: string) => boolean;
  /** Counts a znode that stays, and lists it after the notes. */
  readonly keep: (why: CountName<'cleanupPlan'>, path: string) => void;
}

export interface CleanupChoice {
  /** The znodes to delete. Each group is one subtree, descendants first. */
  readonly groups: readonly (readonly CleanupCandidate[])[];
  /** Znodes that stay and are listed, each with the name of its count. */
  readonly skipped: readonly (readonly [why: string, path: string])[];
}

/** Chooses the znodes that a clean-up will delete, and counts those that stay. */
export async function chooseCleanup(job: Job<'cleanupPlan'>, context: JobContext): Promise<CleanupChoice> {
  const { path: top, rule, applicationsToo = false } = job.spec.body;
  const replica = await upToDate(job, context, top);
  const tree = replica === null ? retryingReader(job, context.tree) : replicaTree(() => replica);
  const skipped: [string, string][] = [];
  const system = context.writes.isKeeperSystem(KEEPER_SYSTEM_PATH) ? [KEEPER_SYSTEM_PATH] : [];
  // A request confirms only the protected prefix that contains its path.
  const prefixes = [...system, ...context.writes.safeMode.view.prefixes].filter(
    (prefix) => !isWithin(top, prefix),
  );
  const survey: Survey = {
    job,
    context,
    owners: await context.ownersIn(tree),
    notes: new CleanupNotes(job),
    isProtected: (path) => prefixes.some((prefix) => isWithin(path, prefix)),
    keep(why, path) {
      job.add(why);
      skipped.push([why, path]);
    },
  };
  if (rule !== undefined) return { groups: await byRule(survey, rule), skipped };
  return { groups: await bySelection(survey, applicationsToo), skipped };
}

/** Returns a reader that waits through a lost connection, as the job's other reads do. */
function retryingReader(job: Job<'cleanupPlan'>, tree: TreeReader): TreeReader {
  return {
    stat: (path) => job.withRetry(() => tree.stat(path)),
    data: (path) => job.withRetry(() => tree.data(path)),
    children: (path) => job.withRetry(() => tree.children(path)),
    acl: (path) => job.withRetry(() => tree.acl(path)),
  };
}

/** Returns the owner of each znode, and lists the applications. */
async function ownersOf(
  { job, owners, notes }: Survey,
  nodes: readonly CleanupCandidate[],
): Promise<(OwningApplication | null)[]> {
  const applications: (OwningApplication | null)[] = [];
  for (let index = 0; index < nodes.length; index += CHUNK) {
    // Cached answers never wait, so let other requests run between the chunks.
    if (index > 0) await pause();
    job.signal.throwIfAborted();
    applications.push(
      ...(await inParallel(nodes.slice(index, index + CHUNK), IN_FLIGHT, ({ path }) => owners.of(path))),
    );
  }
  for (const owner of applications) if (owner !== null) notes.owner(owner);
  return applications;
}

async function byRule(survey: Survey, rule: CleanupRule): Promise<CleanupCandidate[][]> {
  const { job, context, keep } = survey;
  const { anyDepth, withoutData } = rule;
  const top = job.spec.path;
  const times = new ChangeTimes();
  const evaluator = new UsageEvaluator(rule, times, context.wallMs());
  const leaves: CleanupCandidate[] = [];
  const see = ({ path, stat, made, fault, hasStat }: SubtreeNode): void => {
    if (hasStat) times.see(stat);
    if (path === top && fault !== null) throw apiError('NOAUTH');
    if (path === top) return;
    job.advance(1);
    evaluator.see({ path, stat });
    if (fault !== null) keep('hidden', path);
    else if (stat.numChildren > 0 || (withoutData === true && stat.dataLength > 0)) return;
    else if (survey.isProtected(path)) job.add('protected');
    else leaves.push({ path, stat, made });
  };
  let seen = 0;
  for await (const chunk of readSubtree(job, context, top, STATS_ONLY)) {
    const wanted = chunk.filter(({ path }) => anyDepth === true || path === top || parentOf(path) === top);
    for (const node of wanted) see(node);
    seen += wanted.length;
    if (seen > JOB_NODES_MAX) throw apiError('TOO_MANY_NODES');
    // The walk goes level by level, so no child comes after a grandchild.
    if (wanted.length < chunk.length) break;
  }
  const owners = await ownersOf(survey, leaves);
  const verdictAt = (leaf: CleanupCandidate, index: number) =>
    evaluator.verdictOf(leaf, owners[index] ?? null);
  if (leaves.some((leaf, index) => verdictAt(leaf, index) === 'undated'))
    for (const stat of await sampleStats(job, context)) times.see(stat);
  const unused = leaves.filter((leaf, index) => {
    const verdict = verdictAt(leaf, index);
    if (verdict === 'undated') keep(verdict, leaf.path);
    else if (verdict !== 'unused') job.add(verdict);
    return verdict === 'unused';
  });
  survey.notes.samples(unused);
  return unused.map((leaf) => [leaf]);
}

/** Reads stats from the top levels of the whole tree. */
async function sampleStats(job: Job<'cleanupPlan'>, { tree }: JobContext): Promise<Stat[]> {
  const visit: Visit<Stat> = async (path) => {
    const stat = orNull(await job.withRetry(() => tree.stat(path)));
    if (stat === null) return null;
    const isListed = stat.numChildren > 0 && stat.numChildren <= SAMPLE_NODES;
    const listed = isListed ? orNull(await job.withRetry(() => tree.children(path))) : null;
    return { found: stat, next: (listed?.children ?? []).map((name) => joinPath(path, name)) };
  };
  return (await collectFromTree(visit, 16, (level, { visits }) => level.slice(0, SAMPLE_NODES - visits)))
    .found;
}

/** Returns the tops of the selected subtrees with their current stats. */
async function selectedStats(
  { job, context }: Survey,
  { stats, isChecked }: CurrentSelection,
): Promise<(readonly [string, Stat | Refusal])[]> {
  const tops = (await selectedTops(context.listings, job.spec.body)) ?? [job.spec.path];
  await syncWithLeader(job, context);
  const { stat } = retryingReader(job, context.tree);
  const withTicks = tops.filter((path) => isChecked({ op: 'create', path }));
  return inParallel(
    withTicks,
    IN_FLIGHT,
    async (path) => [path, stats.get(path) ?? (await stat(path))] as const,
  );
}

async function bySelection(survey: Survey, applicationsToo: boolean): Promise<CleanupCandidate[][]> {
  const { job, owners, notes, keep } = survey;
  const selection = await readSelection(job, survey.context, job.spec.body, {
    deletes: true,
    aclFirst: true,
  });
  for (const [why, path] of selection.skipped) keep(why, path);
  const children = await selectedStats(survey, selection);
  job.expect(children.length);
  const groups: CleanupCandidate[][] = [];
  let nodes = 0;
  for (const [path, stat] of children) {
    job.signal.throwIfAborted();
    const group =
      stat === 'NONODE'
        ? 'gone'
        : stat === 'NOAUTH'
          ? 'hidden'
          : await subtreeOf(survey, selection, path, stat);
    job.advance(1);
    if (typeof group === 'string') {
      keep(group, path);
      continue;
    }
    const owned = (await ownersOf(survey, group)).filter((owner) => owner !== null);
    const owner = owned.find(({ isKnown }) => isKnown) ?? owned[0];
    if (owner !== undefined) {
      if (notes.wantsCommands) notes.command(path, await owners.commandFor(path));
      if (!applicationsToo) {
        keep(whyOwned(owner), path);
        continue;
      }
      job.add('ofApplications', owned.length);
    }
    groups.push(group);
    nodes += group.length;
    if (nodes > JOB_NODES_MAX) throw apiError('TOO_MANY_NODES');
  }
  return groups;
}

/** Returns a selected child after its descendants, or the name of the count that says why all of them stay. */
async function subtreeOf(
  survey: Survey,
  { isChecked, hasChanged, openPaths }: CurrentSelection,
  top: string,
  listed: Stat,
): Promise<CleanupCandidate[] | CountName<'cleanupPlan'>> {
  const { job, context, isProtected } = survey;
  if (isProtected(top)) return 'protected';
  if (listed.numChildren === 0 && isChecked({ op: 'delete', path: top })) {
    const storedAcl = openPaths.has(top) ? OPEN_ACL : undefined;
    return [{ path: top, stat: listed, made: await context.kindOf(top, listed), storedAcl }];
  }
  const candidates: CleanupCandidate[] = [];
  let why: CountName<'cleanupPlan'> | null = null;
  try {
    for await (const chunk of readSubtree(job, context, top, { ...STATS_ONLY, aclFirst: true })) {
      for (const { path, stat, made, fault, storedAcl } of chunk) {
        if (!isChecked({ op: 'delete', path })) continue;
        if (fault !== null) why ??= 'hidden';
        else if (made.kind === 'ephemeral' && !job.spec.body.inUseToo) why ??= 'inUse';
        else if (isProtected(path)) why ??= 'protected';
        else if (path === top && mismatchCode(everythingOf(listed), stat) !== null) why ??= 'changedSince';
        else if (hasChanged(path, stat)) why ??= 'changedSince';
        candidates.push({ path, stat, made, storedAcl });
      }
      if (why !== null) return why;
    }
  } catch (error) {
    if (asFaultError(error).fault.code === 'NONODE') return 'gone';
    throw error;
  }
  return candidates.reverse();
}
