import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { JobView } from '@vivarium/contract';
import { apiError, FaultError } from '../../base/faults.ts';
import { reportProblem } from '../../storage/files/data-file.ts';

/** Returns the format of an export's file, which is also the ending of its name. */
export function exportFormatOf({ query }: Pick<JobView, 'query'>): 'jsonl' | 'zip' {
  return query === 'zip' ? 'zip' : 'jsonl';
}

/** Returns the name of the file that an export leaves in its job's folder. */
export function exportFileOf(job: Pick<JobView, 'query'>): string {
  return `export.${exportFormatOf(job)}`;
}

/**
 * Returns the path and size of the file in the job folder `dir`, if it has all the bytes that the job wrote.
 * @throws NOT_FOUND if the job has no file; FILE_DAMAGED
 */
export async function wholeExport(dir: string, view: JobView): Promise<{ path: string; size: number }> {
  const { fileBytes, fault, state } = view;
  if (fileBytes === null)
    throw fault?.code === 'FILE_DAMAGED' ? new FaultError(fault) : apiError('NOT_FOUND');
  const path = join(dir, exportFileOf(view));
  const { size } = await stat(path).catch((error: NodeJS.ErrnoException) => {
    throw (
      error.code === 'ENOENT' ? reportProblem(path, 'missing') : reportProblem(path, 'unreadable', error)
    ).refusal;
  });
  if (size < fileBytes) throw reportProblem(path, 'cut').refusal;
  // An export that has not finished may have written more than it recorded.
  if (size > fileBytes && state === 'done') throw reportProblem(path, 'damaged').refusal;
  return { path, size };
}
