import { checkPath, ShellError } from '@vivarium/shell';
import { apiError } from '../../base/faults.ts';
import { checkNewPath } from '../znodes/write-limits.ts';

/**
 * Trims leading spaces and trailing slashes from a path that a user entered. Trailing spaces may belong to the name.
 * @throws BADARGUMENTS, TOO_LARGE
 */
export function targetPath(typed: string): string {
  checkNewPath(typed);
  const path = typed.trimStart().replace(/(?<=.)\/+$/, '');
  try {
    checkPath(path);
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    throw apiError('BADARGUMENTS', { about: typed });
  }
  return path;
}
