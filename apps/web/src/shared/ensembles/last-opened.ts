const STORED = 'vivarium.opened';
const KEPT = 5;

/** Returns the names of the ensembles that this browser opened last, the latest first. */
export function lastOpened(): readonly string[] {
  try {
    const names: unknown = JSON.parse(localStorage.getItem(STORED) ?? '[]');
    return Array.isArray(names) ? names.filter((name) => typeof name === 'string').slice(0, KEPT) : [];
  } catch {
    // Access to localStorage may be denied, or the stored value may not be valid JSON.
    return [];
  }
}

export function noteOpened(name: string): void {
  try {
    const names = [name, ...lastOpened().filter((each) => each !== name)].slice(0, KEPT);
    localStorage.setItem(STORED, JSON.stringify(names));
  } catch {
    // If storage is unavailable, recently opened ensembles are not remembered.
  }
}
