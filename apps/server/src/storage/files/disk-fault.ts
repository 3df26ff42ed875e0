import { apiError, FaultError } from '../../base/faults.ts';

/** Converts a disk error from writing to the data folder into an API error. Returns null for any other error. */
export function diskFault(error: unknown): FaultError | null {
  if (error instanceof FaultError) return null;
  switch ((error as Partial<NodeJS.ErrnoException> | null)?.code) {
    case 'ENOSPC':
    case 'EDQUOT':
      return apiError('DISK_FULL');
    case 'ENOENT':
    case 'ENOTDIR':
      return apiError('DATA_FOLDER_MISSING');
    case 'EROFS':
    case 'EACCES':
    case 'EPERM':
      return apiError('DATA_FOLDER_READ_ONLY');
    default:
      return null;
  }
}
