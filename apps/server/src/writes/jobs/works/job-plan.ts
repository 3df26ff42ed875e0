import type {
  AclTreeBody,
  AclView,
  CleanupBody,
  DeleteTreeBody,
  ImportBody,
  JobPlan,
  RestoreBody,
} from '@vivarium/contract';
import type { Job } from '../job.ts';
import { readSubtree, type Sources } from '../read-subtree.ts';
import { planOfJob } from './plan-restore.ts';
import type { Tools } from './tools.ts';

/** The part of a plan that depends on the kind of job. */
export type JobEffect = Omit<JobPlan, 'authorId' | 'reason' | 'ticket' | 'untilMs' | 'paths'>;
type PlanTools = Sources & Pick<Tools, 'jobs' | 'undo' | 'pastAt' | 'hides'>;

/** Returns what a job will write, for the person who is asked to approve it. Contains no data of znodes. */
export async function effectOf(job: Job, tools: PlanTools): Promise<JobEffect> {
  const { kind, body, query } = job.spec;
  switch (kind) {
    case 'delete': {
      const { id, done, counts } = tools.jobs.view((body as DeleteTreeBody).plan);
      return { nodes: done, counts, preview: id };
    }
    case 'cleanup': {
      const { id, counts } = tools.jobs.view((body as CleanupBody).plan);
      return { nodes: new Map(counts).get('delete') ?? 0, counts, preview: id };
    }
    case 'import': {
      const { plan, overwrite } = body as ImportBody;
      const found = new Map(tools.jobs.view(plan).counts);
      const differing = found.get('change') ?? 0;
      const counts = tools.jobs
        .view(plan)
        .counts.map(([name, n]): [string, number] => [name === 'change' && !overwrite ? 'kept' : name, n]);
      const nodes = (found.get('create') ?? 0) + (overwrite ? differing : 0);
      return { nodes, counts, overwrite, preview: plan };
    }
    case 'restore':
      return restoreEffect(job, tools);
    case 'undo': {
      const steps = await tools.undo.read(query ?? '');
      const count = (op: string): number => steps.filter((step) => step.op === op).length;
      const [create, remove] = [count('create'), count('delete')];
      const counts = { create, change: steps.length - create - remove, delete: remove };
      return { nodes: new Set(steps.map(({ path }) => path)).size, counts: Object.entries(counts) };
    }
    case 'acl': {
      const { all } = await countSubtree(job, tools);
      return { nodes: all, counts: [], acl: (body as AclTreeBody).acl.map(withoutSecret) };
    }
    default: {
      const { all, ephemeral } = await countSubtree(job, tools);
      return { nodes: all - ephemeral, counts: [['skipped', ephemeral]] };
    }
  }
}

async function restoreEffect(job: Job, tools: PlanTools): Promise<JobEffect> {
  const { at, below } = job.spec.body as RestoreBody;
  const past = await tools.pastAt(at);
  const { create, change, same, kept, ephemeral, hidden } = await planOfJob(job, tools, past);
  const counts = Object.entries({ create, change, same, kept, skipped: ephemeral, hidden });
  return { nodes: create + change, counts, below, pastMs: past.timeMs };
}

async function countSubtree(job: Job, sources: Sources): Promise<{ all: number; ephemeral: number }> {
  const found = { all: 0, ephemeral: 0 };
  const wants = { data: false, acl: false, mayUseReplica: true };
  for await (const chunk of readSubtree(job, sources, job.spec.path, wants)) {
    found.all += chunk.length;
    found.ephemeral += chunk.filter(({ made }) => made.kind === 'ephemeral').length;
  }
  return found;
}

/** Masks the hash of a digest id as ZooKeeper does. People also write `user:password` as the id of an `auth` entry. */
function withoutSecret(entry: AclView): AclView {
  const hasSecret = entry.scheme === 'digest' || entry.scheme === 'auth';
  return hasSecret ? { ...entry, id: entry.id.replace(/:.*/s, ':x') } : entry;
}
