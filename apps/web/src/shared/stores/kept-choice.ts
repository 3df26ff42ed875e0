import { createStore, type Store } from '../store.ts';

/** Creates a store whose value is saved in localStorage. The default is the first of `options`. */
export function keptChoice<T extends string>(key: string, options: readonly [T, ...T[]]): Store<T> {
  const store = createStore<T>(options.find((each) => each === stored(key)) ?? options[0]);
  return {
    ...store,
    set(next) {
      store.set(next);
      try {
        localStorage.setItem(key, next);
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
