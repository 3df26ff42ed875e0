import {
  type ChildSelection,
  type CleanupPlanBody,
  type CleanupRule,
  JOB_NODES_MAX,
  KEEPER_SYSTEM_PATH,
} from '@vivarium/contract';
import { isWithin, joinPath, parentOf, type Stat } from '@vivarium/jute';
import { asFaultError, refuse } from '../../../base/faults.ts';
import { ChangeTimes } from '../../../tree/listing/change-times.ts';
import { orNull } from '../../../tree/tree-reader.ts';
import { collect, type Visit } from '../../../tree/walk.ts';
import { ALWAYS_PROTECTED } from '../../guard/safe-mode.ts';
import type { Job } from '../job.ts';
import { readSubtree, STATS_ONLY, type Walked } from '../read-subtree.ts';
import { isSame, plannedOf } from './cleanup-file.ts';
import type { Tools } from './tools.ts';

const COMMANDS_MAX = 20;
/** Number of znodes elsewhere in the tree that are read to date changes of children. */
const SAMPLE_NODES = 2_000;

export type Found = Pick<Walked, 'path' | 'stat' | 'made'>;

/** The common part of the two ways to choose znodes. */
interface Survey {
  readonly job: Job;
  readonly tools: Tools;
  /** Whether an application manages the znode. Lists the application's command for it. */
  readonly isManaged: (path: string) => boolean;
  readonly isProtected: (path: string) => boolean;
  /** Counts a znode that stays, and lists it after the commands. */
  readonly keep: (why: string, path: string) => void;
}

export interface CleanupChoice {
  /** The znodes to delete. Each group is one subtree, descendants first. */
  readonly groups: readonly (readonly Found[])[];
  /** Znodes that stay and are listed, each with the name of its count. */
  readonly kept: readonly (readonly [why: string, path: string])[];
}

/** Chooses the znodes that a clean-up will delete, and counts those that stay. */
export async function chooseCleanup(job: Job, tools: Tools): Promise<CleanupChoice> {
  const { path: top, rule, selection } = job.spec.body as CleanupPlanBody;
  const managedOf = await job.patiently(tools.managed);
  const commands = new Set<string>();
  const kept: [string, string][] = [];
  const system = tools.writes.isKeeperSystem(KEEPER_SYSTEM_PATH) ? [KEEPER_SYSTEM_PATH] : [];
  // A request confirms only the protected prefix that contains its path.
  const prefixes = [ALWAYS_PROTECTED, ...system, ...tools.writes.safeMode.view.prefixes].filter(
    (prefix) => !isWithin(top, prefix),
  );
  const survey: Survey = {
    job,
    tools,
    isManaged(path) {
      const managed = managedOf(path);
      const command = managed?.command ?? null;
      if (command !== null && commands.size < COMMANDS_MAX && !commands.has(command)) {
        commands.add(command);
        job.item('command', path, { detail: command });
      }
      return managed !== null;
    },
    isProtected: (path) => prefixes.some((prefix) => isWithin(path, prefix)),
    keep(why, path) {
      job.add(why);
      kept.push([why, path]);
    },
  };
  const groups = rule ? await byRule(survey, rule) : selection ? await bySelection(survey, selection) : [];
  return { groups, kept };
}

async function byRule(survey: Survey, { days, anyDepth, withoutData }: CleanupRule): Promise<Found[][]> {
  const { job, tools, keep } = survey;
  const top = job.spec.path;
  const readAtMs = tools.wallMs();
  const times = new ChangeTimes();
  const leaves: Found[] = [];
  const see = ({ path, stat, made, fault, hasStat }: Walked): void => {
    if (hasStat) times.see(stat);
    const isManaged = survey.isManaged(path);
    if (path === top && fault !== null) throw refuse('NOAUTH');
    if (path === top) return;
    job.advance(1);
    if (fault !== null) keep('hidden', path);
    else if (stat.numChildren > 0 || (withoutData === true && stat.dataLength > 0)) return;
    else if (made.kind === 'ephemeral') job.add('inUse');
    else if (survey.isProtected(path)) job.add('protected');
    else if (isManaged) job.add('managed');
    else leaves.push({ path, stat, made });
  };
  let seen = 0;
  for await (const chunk of readSubtree(job, tools, top, STATS_ONLY)) {
    const wanted = chunk.filter(({ path }) => anyDepth === true || path === top || parentOf(path) === top);
    for (const node of wanted) see(node);
    seen += wanted.length;
    if (seen > JOB_NODES_MAX) throw refuse('TOO_MANY_NODES');
    // The walk goes level by level, so no child comes after a grandchild.
    if (wanted.length < chunk.length) break;
  }
  if (leaves.some(({ stat }) => times.isUnchanged(stat, days, readAtMs) === null))
    for (const stat of await sampleStats(job, tools)) times.see(stat);
  return leaves.flatMap((leaf) => {
    const isOld = times.isUnchanged(leaf.stat, days, readAtMs);
    if (isOld === null) keep('undated', leaf.path);
    if (isOld === false) job.add('recent');
    return isOld === true ? [[leaf]] : [];
  });
}

/** Reads stats from the top levels of the whole tree. */
async function sampleStats(job: Job, { tree }: Tools): Promise<Stat[]> {
  const visit: Visit<Stat> = async (path) => {
    const stat = orNull(await job.patiently(() => tree.stat(path)));
    if (stat === null) return null;
    const isListed = stat.numChildren > 0 && stat.numChildren <= SAMPLE_NODES;
    const listed = isListed ? orNull(await job.patiently(() => tree.children(path))) : null;
    return { found: stat, next: (listed?.children ?? []).map((name) => joinPath(path, name)) };
  };
  return (await collect(visit, 16, (level, { visits }) => level.slice(0, SAMPLE_NODES - visits))).found;
}

async function bySelection(survey: Survey, selection: ChildSelection): Promise<Found[][]> {
  const { job, tools, keep } = survey;
  const children = await tools.listings.get(selection.listing, job.spec.path).selected(selection);
  job.expect(children.length);
  const groups: Found[][] = [];
  let nodes = 0;
  for (const { name, stat } of children) {
    job.signal.throwIfAborted();
    const path = joinPath(job.spec.path, name);
    const group = stat === null ? 'hidden' : await subtreeOf(survey, path, stat);
    job.advance(1);
    if (typeof group === 'string') {
      keep(group, path);
      continue;
    }
    groups.push(group);
    nodes += group.length;
    if (nodes > JOB_NODES_MAX) throw refuse('TOO_MANY_NODES');
  }
  return groups;
}

/** Returns a selected child after its descendants, or the name of the count that says why all of them stay. */
async function subtreeOf(survey: Survey, top: string, listed: Stat): Promise<Found[] | string> {
  const { job, tools, isManaged, isProtected } = survey;
  isManaged(top);
  if (isProtected(top)) return 'protected';
  if (listed.numChildren === 0) return [{ path: top, stat: listed, made: await tools.kindOf(top, listed) }];
  const found: Found[] = [];
  let why: string | null = null;
  try {
    for await (const chunk of readSubtree(job, tools, top, STATS_ONLY)) {
      for (const { path, stat, made, fault } of chunk) {
        isManaged(path);
        if (fault !== null) why ??= 'hidden';
        else if (made.kind === 'ephemeral') why ??= 'inUse';
        else if (isProtected(path)) why ??= 'protected';
        else if (path === top && !isSame(plannedOf(top, listed), stat)) why ??= 'changedSince';
        found.push({ path, stat, made });
      }
      if (why !== null) return why;
    }
  } catch (error) {
    if (asFaultError(error).fault.code === 'NONODE') return 'gone';
    throw error;
  }
  return found.reverse();
}
