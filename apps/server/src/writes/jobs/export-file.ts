import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { JobView } from '@vivarium/contract';
import { apiError, FaultError } from '../../base/faults.ts';
import { reportProblem } from '../../storage/files/data-file.ts';
import { PACKED, readStored, storedPathOf } from '../../storage/files/packed-lines.ts';

/** Returns the format of an export's file, which is also the ending of its name. */
export function exportFormatOf({ query }: Pick<JobView, 'query'>): 'jsonl' | 'zip' {
  return query === 'zip' ? 'zip' : 'jsonl';
}

/** Returns the name of the file that an export leaves in its job's folder. */
export function exportFileOf(job: Pick<JobView, 'query'>): string {
  return `export.${exportFormatOf(job)}`;
}

/**
 * Returns the stored path and the size of the file in the job folder `dir`, if it has all the bytes that the job wrote.
 * @param isQuick does not read a compressed file to check that
 * @throws NOT_FOUND if the job has no file; FILE_DAMAGED
 */
export async function wholeExport(
  dir: string,
  view: JobView,
  isQuick = false,
): Promise<{ path: string; size: number }> {
  const { fileBytes, fault, state } = view;
  if (fileBytes === null)
    throw fault?.code === 'FILE_DAMAGED' ? new FaultError(fault) : apiError('NOT_FOUND');
  const path = storedPathOf(join(dir, exportFileOf(view)));
  if (isQuick && path.endsWith(PACKED)) return { path, size: fileBytes };
  const size = await sizeOf(path).catch((error: NodeJS.ErrnoException) => {
    if (error instanceof FaultError) throw error;
    throw (
      error.code === 'ENOENT' ? reportProblem(path, 'missing') : reportProblem(path, 'unreadable', error)
    ).refusal;
  });
  if (size < fileBytes) throw reportProblem(path, 'cut').refusal;
  // An export that has not finished may have written more than it recorded.
  if (size > fileBytes && state === 'done') throw reportProblem(path, 'damaged').refusal;
  return { path, size };
}

async function sizeOf(path: string): Promise<number> {
  if (!path.endsWith(PACKED)) return (await stat(path)).size;
  let size = 0;
  for await (const { bytes } of readStored(path)) size += bytes.length;
  return size;
}
