import { isReadOnlyJob } from '../limits.ts';
import type { JobView } from './job.ts';

/** The part of a job's description that says where it works. Only the server knows the `roots` of an undo. */
export type JobScope = Pick<JobView, 'kind' | 'path' | 'target'> & {
  readonly roots?: readonly string[] | undefined;
};

/** Returns the roots of the subtrees that a job writes to; empty for a job that only reads. */
export function writtenPaths({ kind, path, target, roots }: JobScope): readonly string[] {
  if (isReadOnlyJob(kind)) return [];
  if (roots !== undefined) return roots;
  if (target === null) return [path];
  return kind === 'move' ? [target, path] : [target];
}
