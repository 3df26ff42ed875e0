import { checkPath } from '@vivarium/shell';
import { refuse } from '../../base/faults.ts';

/**
 * Trims leading spaces and trailing slashes from a path that a user entered. Trailing spaces may belong to the name.
 * @throws BADARGUMENTS
 */
export function targetPath(typed: string): string {
  const path = typed.trimStart().replace(/(?<=.)\/+$/, '');
  try {
    checkPath(path);
  } catch {
    throw refuse('BADARGUMENTS', { about: typed });
  }
  return path;
}
