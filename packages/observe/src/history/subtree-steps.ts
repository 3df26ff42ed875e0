import { readEntry } from '@vivarium/engine';
import { ByteReader, isWithin, type Zxid } from '@vivarium/jute';
import { CANARY_PATH } from '../canary.ts';
import type { HistoryReader } from './history-reader.ts';
import type { TxnTime } from './past-state.ts';
import { factsOf, mentions } from './txn-facts.ts';

/** The changes to a subtree just before and just after a transaction. Each is null if no such change is recorded. */
export interface SubtreeSteps {
  readonly before: TxnTime | null;
  readonly after: TxnTime | null;
}

/** Finds the last change at or below `path` before `zxid`, and the first such change after `zxid`. */
export async function subtreeSteps(history: HistoryReader, path: string, zxid: Zxid): Promise<SubtreeSteps> {
  const concerns = subtreeFilter(path);
  const [before, after] = await Promise.all([
    history.lastBefore(zxid, concerns),
    history.firstAfter(zxid, concerns),
  ]);
  return { before, after };
}

/** Returns a function that tells whether an entry of a log changes something at or below a path. */
function subtreeFilter(path: string): (entry: Uint8Array) => boolean {
  const isMentioned = mentions(path === '/' ? '' : path);
  const reader = new ByteReader();
  return (entry) => {
    if (!isMentioned(entry)) return false;
    const { paths } = factsOf(readEntry(reader.reset(entry)), entry.length);
    return paths.some((each) => isWithin(each, path) && each !== CANARY_PATH);
  };
}
