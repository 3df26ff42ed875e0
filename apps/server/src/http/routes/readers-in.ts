import type { TreeReaders } from '../../history/past/moment.ts';
import type { Deps } from '../../main/deps.ts';

/**
 * Returns a function that provides the readers of the znode tree as it was at `at`. If `at` is undefined, the function
 * provides the readers of the live tree.
 */
export function readersIn(deps: TreeReaders & Pick<Deps, 'records'>) {
  return async (at: string | undefined): Promise<TreeReaders> =>
    at === undefined ? deps : deps.records.past.readersAt(at);
}
