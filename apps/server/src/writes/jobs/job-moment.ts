import { backupOfMoment } from '@vivarium/contract';
import type { PastTree } from '@vivarium/observe';
import type { Author } from '../../base/author.ts';
import { noRight } from '../../base/faults.ts';
import type { EnsembleAuthorizer, Principal } from '../../base/principal.ts';
import { kindsOf } from '../../tree/node-kind.ts';
import { replicaTree } from '../../tree/replica-tree.ts';
import type { Job } from './job.ts';
import type { ReadJobContext } from './job-context.ts';
import { type JobSpec, momentOf } from './job-spec.ts';

/**
 * Checks the right to read the moments that a query or the body of a request names.
 * @throws NO_RIGHT if one is a backup and the user may not use backups
 */
export function permitMoments(may: EnsembleAuthorizer, principal: Principal, request: unknown): void {
  const { at, with: later } = (request ?? {}) as { at?: unknown; with?: unknown };
  const hasBackup = [at, later].some((each) => typeof each === 'string' && backupOfMoment(each) !== null);
  if (hasBackup && !may(principal, 'backup')) throw noRight('backup');
}

/** Whether a job reads an earlier tree or an undo record instead of the live tree. */
export function readsPast(spec: JobSpec): boolean {
  return spec.kind === 'undo' || momentOf(spec) !== undefined;
}

/** Returns the tools with which a job reads the moment `at` of its request; without `at`, the live tree. */
export async function jobContextAt(job: Job, context: ReadJobContext): Promise<ReadJobContext> {
  const at = momentOf(job.spec);
  if (at === undefined) return context;
  const visibilityOf = (author: Author) => context.visibilityOf(author, {});
  return fixedJobContext({ ...context, visibilityOf }, await context.pastAt(at));
}

/** Returns the tools with which a job reads a tree that never changes. */
export function fixedJobContext(
  { client: _, ...context }: Omit<ReadJobContext, 'tree' | 'replica' | 'kindOf'>,
  { reader, timeMs }: PastTree,
): ReadJobContext {
  const replica = () => reader;
  const wallMs = () => timeMs ?? context.wallMs();
  return { ...context, replica, tree: replicaTree(replica), kindOf: kindsOf(replica), wallMs };
}
