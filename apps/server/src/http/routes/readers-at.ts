import type { TreeReaders } from '../../history/past/moment.ts';
import type { PastTreeReader } from '../../history/past/open-past.ts';

export interface ReadersDeps {
  /** Returns the readers of the live tree, or of the last tree in opened files. */
  readonly lastReaders: () => TreeReaders | Promise<TreeReaders>;
  readonly past: Pick<PastTreeReader, 'readersAt'>;
}

/** Returns the readers of the znode tree as it was at `at`; those of the last tree if `at` is undefined. */
export async function readersAt(deps: ReadersDeps, at: string | undefined): Promise<TreeReaders> {
  return at === undefined ? deps.lastReaders() : deps.past.readersAt(at);
}
