import { ensembleKey } from '../http/address.ts';
import { useStore } from '../store.ts';
import { storedValue } from './stored-choice.ts';

const KEY = ensembleKey('vivarium.bookmarks');
/** The bookmarked paths of this ensemble, one on each line. ZooKeeper allows no line break in a path. */
const stored = storedValue(KEY, (text) => text ?? '');

// Follow other tabs; otherwise the next change here would drop their bookmarks.
globalThis.addEventListener?.('storage', ({ key, newValue }) => key === KEY && stored.set(newValue ?? ''));

const pathsIn = (text: string): string[] => text.split('\n').filter((path) => path.startsWith('/'));

export const useBookmarks = (): string[] => pathsIn(useStore(stored, (text) => text));

export const useIsBookmarked = (path: string): boolean =>
  useStore(stored, (text) => pathsIn(text).includes(path));

export function setBookmark(path: string, isSet: boolean): void {
  const others = pathsIn(stored.get()).filter((each) => each !== path);
  stored.set((isSet ? [...others, path] : others).join('\n'));
}
