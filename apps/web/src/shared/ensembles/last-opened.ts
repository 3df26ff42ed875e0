import { safeLocalStorage } from '../browser-storage.ts';

const STORED = 'vivarium.opened';
const RECENT_MAX = 5;

/** Returns the names of the ensembles that this browser opened last, the latest first. */
export function lastOpened(): readonly string[] {
  const names: unknown = safeLocalStorage.getJson(STORED);
  return Array.isArray(names) ? names.filter((name) => typeof name === 'string').slice(0, RECENT_MAX) : [];
}

export function noteOpened(name: string): void {
  const names = [name, ...lastOpened().filter((each) => each !== name)].slice(0, RECENT_MAX);
  safeLocalStorage.set(STORED, JSON.stringify(names));
}
