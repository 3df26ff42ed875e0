import { safeLocalStorage } from '../browser-storage.ts';
import { createStore, type Store } from '../store.ts';

/** Creates a store whose value is saved in localStorage. The default is the first of `options`. */
export function storedChoice<T extends string>(key: string, options: readonly [T, ...T[]]): Store<T> {
  return storedValue(key, (text) => options.find((each) => each === text) ?? options[0]);
}

/** Creates a store whose value is saved in localStorage. `parse` gets null if nothing is saved. */
export function storedValue<T extends string | number>(
  key: string,
  parse: (text: string | null) => T,
): Store<T> {
  const store = createStore(parse(safeLocalStorage.get(key)));
  return {
    ...store,
    set(next) {
      store.set(next);
      safeLocalStorage.set(key, String(next));
    },
  };
}
