/**
 * For a scope `NAME~ID`, adopts the values that an earlier release stored under NAME. Several ensembles may have had that
 * name, so each gets a copy of the bookmarks. A tab's drafts move, so that they reach only one ensemble.
 */
export function adoptFormerKeys(scope: string): void {
  const [name, id] = scope.split('~');
  if (id === undefined) return;
  try {
    for (const storage of [localStorage, sessionStorage])
      for (const key of Object.keys(storage)) {
        const [, kind, owner, path = ''] = /^(vivarium\.\w+)@(\S+)( .*)?$/s.exec(key) ?? [];
        if (owner !== name) continue;
        const adopted = `${kind}@${scope}${path}`;
        storage.setItem(adopted, storage.getItem(adopted) ?? storage.getItem(key) ?? '');
        if (storage === sessionStorage) storage.removeItem(key);
      }
  } catch {
    // The storage is blocked or full. The values stay under their former keys for the next attempt.
  }
}
