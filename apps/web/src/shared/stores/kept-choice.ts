import { createStore, type Store } from '../store.ts';

/** Creates a store whose value is saved in localStorage. The default is the first of `options`. */
export function keptChoice<T extends string>(key: string, options: readonly [T, ...T[]]): Store<T> {
  return keptValue(key, (text) => options.find((each) => each === text) ?? options[0]);
}

/** Creates a store whose value is saved in localStorage. `parse` gets null if nothing is saved. */
export function keptValue<T extends string | number>(
  key: string,
  parse: (text: string | null) => T,
): Store<T> {
  const store = createStore(parse(stored(key)));
  return {
    ...store,
    set(next) {
      store.set(next);
      try {
        localStorage.setItem(key, String(next));
      } catch {
        // The browser may block localStorage. In that case the choice lasts only until the page is closed.
      }
    },
  };
}

function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}
