import { parentOrNull } from '@vivarium/jute';

/**
 * Returns the ancestors of `path` that do not exist, from the top down. If a node exists, so do all its ancestors, so a
 * binary search can find the first missing one.
 */
export async function missingParents(
  path: string,
  isMissing: (path: string) => Promise<boolean>,
): Promise<string[]> {
  const parents: string[] = [];
  for (let at = parentOrNull(path); at !== null && at !== '/'; at = parentOrNull(at)) parents.push(at);
  parents.reverse();
  let first = 0;
  for (let end = parents.length; first < end;) {
    const middle = (first + end) >> 1;
    if (await isMissing(parents[middle] as string)) end = middle;
    else first = middle + 1;
  }
  return parents.slice(first);
}
