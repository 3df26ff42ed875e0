import { commonAncestor } from '@vivarium/jute';
import { useMemo, useState } from 'react';
import { parentOf } from '../../../shared/path.ts';
import type { Hit } from './hit.ts';

/** Returns the common folder of all hits since `searchKey` changed, so that no label shrinks when a hit disappears. */
export function useHitFolder(hits: readonly Hit[], searchKey: string): string {
  const [seen, setSeen] = useState<{ readonly searchKey: string; readonly folder: string | null }>();
  const previous = seen?.searchKey === searchKey ? seen.folder : null;
  const folder = useMemo(() => {
    const folders = hits.map(({ path }) => parentOf(path)).concat(previous ?? []);
    return folders.length === 0 ? null : commonAncestor(folders);
  }, [hits, previous]);
  if (seen?.searchKey !== searchKey || seen.folder !== folder) setSeen({ searchKey, folder });
  return folder ?? '/';
}
