/** One of the browser's storages. If it is blocked or full, a setting lasts only until the page is closed. */
class BrowserStorage {
  readonly #name: 'localStorage' | 'sessionStorage';

  constructor(name: 'localStorage' | 'sessionStorage') {
    this.#name = name;
  }

  keys(): string[] {
    return this.#use(Object.keys) ?? [];
  }

  get(key: string): string | null {
    return this.#use((storage) => storage.getItem(key));
  }

  /** Returns null if the entry is missing or is not JSON. */
  getJson(key: string): unknown {
    try {
      return JSON.parse(this.get(key) ?? 'null');
    } catch (error) {
      if (error instanceof SyntaxError) return null;
      throw error;
    }
  }

  /** Returns whether the value was stored. */
  set(key: string, value: string): boolean {
    return this.#use((storage) => storage.setItem(key, value)) !== null;
  }

  remove(key: string): void {
    this.#use((storage) => storage.removeItem(key));
  }

  #use<T>(action: (storage: Storage) => T): T | null {
    try {
      return action(globalThis[this.#name]);
    } catch {
      // No list of errors fits: browsers throw a DOMException or a type of their own, or set the storage to null.
      return null;
    }
  }
}

export const safeLocalStorage = new BrowserStorage('localStorage');
export const tabStorage = new BrowserStorage('sessionStorage');
