import type { JobItem } from '@vivarium/contract';
import { matcherBelow } from '@vivarium/jute';

/** Returns a path without the compared root, which all rows share. The root itself keeps its path. */
export function relativePath(path: string, root: string): string {
  return path === root ? path : path.slice(root === '/' ? 1 : root.length + 1);
}

const wordsOf = (filter: string): string[] => filter.match(/\S+/g) ?? [];

/** Returns the words of a filter that follow a `-`. */
export function exclusionsOf(filter: string): string[] {
  return wordsOf(filter).flatMap((word) => (/^-./.test(word) ? word.slice(1) : []));
}

/** Keeps the rows whose relative path or name matches each word of the filter, and no word that follows a `-`. */
export function filterDifferences(
  items: readonly JobItem[],
  root: string,
  filter: string,
): readonly JobItem[] {
  const included = wordsOf(filter).filter((word) => !word.startsWith('-'));
  const tests = included.map((word) => matcherBelow(root, [word]));
  const isExcluded = matcherBelow(root, exclusionsOf(filter));
  return items.filter(({ path }) => tests.every((test) => test(path)) && !isExcluded(path));
}
