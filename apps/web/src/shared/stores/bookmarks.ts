import { useStore } from '../store.ts';
import { ensembleKey } from '../wire/address.ts';
import { keptValue } from './kept-choice.ts';

const KEY = ensembleKey('vivarium.bookmarks');
/** The bookmarked paths of this ensemble, one on each line. ZooKeeper allows no line break in a path. */
const kept = keptValue(KEY, (text) => text ?? '');

// Follow other tabs; otherwise the next change here would drop their bookmarks.
globalThis.addEventListener?.('storage', ({ key, newValue }) => key === KEY && kept.set(newValue ?? ''));

const pathsIn = (text: string): string[] => text.split('\n').filter((path) => path.startsWith('/'));

export const useBookmarks = (): string[] => pathsIn(useStore(kept, (text) => text));

export const useIsBookmarked = (path: string): boolean =>
  useStore(kept, (text) => pathsIn(text).includes(path));

export function setBookmark(path: string, isSet: boolean): void {
  const others = pathsIn(kept.get()).filter((each) => each !== path);
  kept.set((isSet ? [...others, path] : others).join('\n'));
}
