import type { TreeReaders } from '../../history/past/moment.ts';
import type { Past } from '../../history/past/open-past.ts';

/**
 * Returns a function that provides the readers of the znode tree as it was at `at`. If `at` is undefined, the function
 * provides the readers of the live tree.
 */
export function readersIn(deps: TreeReaders & { readonly past: Past }) {
  return async (at: string | undefined): Promise<TreeReaders> =>
    at === undefined ? deps : deps.past.readersAt(at);
}
