import type { TreeReaders } from '../../history/past/moment.ts';
import type { Past } from '../../history/past/open-past.ts';

export interface ReadersDeps extends TreeReaders {
  readonly past: Past;
}

/** Returns the readers of the znode tree as it was at `at`; those of the live tree if `at` is undefined. */
export async function readersAt(deps: ReadersDeps, at: string | undefined): Promise<TreeReaders> {
  return at === undefined ? deps : deps.past.readersAt(at);
}
