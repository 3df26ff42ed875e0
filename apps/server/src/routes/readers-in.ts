import type { Deps } from '../deps.ts';
import type { TreeReaders } from '../past/moment.ts';

/** Returns a function that selects the tree readers for a past moment, or for the present if none is given. */
export function readersIn(deps: TreeReaders & Pick<Deps, 'records'>) {
  return async (at: string | undefined): Promise<TreeReaders> =>
    at === undefined ? deps : deps.records.past.readersAt(at);
}
