import { limitOfPath } from '../../znodes/write-limits.ts';
import type { Job } from '../job.ts';

/**
 * Checks the path that a copy or import gives a node. If it exceeds a limit, counts the node as failed under the path
 * `shown`, and returns false.
 */
export function acceptsPath(job: Job, path: string, shown = path): boolean {
  const limit = limitOfPath(path);
  if (limit === null) return true;
  job.add('failed');
  job.item('failed', shown, { detail: `TOO_LARGE ${limit}` });
  return false;
}
