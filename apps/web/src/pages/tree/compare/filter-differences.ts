import type { JobItem } from '@vivarium/contract';
import { nameMatcher } from '@vivarium/jute';
import { nameOf } from '../../../shared/path.ts';

/** Returns a path without the compared root, which all rows share. The root itself keeps its path. */
export function relativePath(path: string, root: string): string {
  return path === root ? path : path.slice(root === '/' ? 1 : root.length + 1);
}

/** Keeps the rows whose relative path or name matches each word of the filter, and no word that follows a `-`. */
export function filterDifferences(
  items: readonly JobItem[],
  root: string,
  filter: string,
): readonly JobItem[] {
  const tests = (filter.match(/\S+/g) ?? [])
    .filter((word) => word !== '-')
    .map((word) => {
      const isExcluded = word.startsWith('-');
      const { matches } = nameMatcher(isExcluded ? word.slice(1) : word);
      return (path: string): boolean =>
        (matches(relativePath(path, root)) || matches(nameOf(path))) !== isExcluded;
    });
  return tests.length === 0 ? items : items.filter(({ path }) => tests.every((test) => test(path)));
}
