import { type ExportBody, type SelectionMarks, type TickableRow, tickedBy } from '@vivarium/contract';
import { isWithin, joinPath, topmostPaths } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';
import type { ListingCache } from '../../tree/listing/listings.ts';

/** A subtree, or some of the subtrees below it. */
type Scope = Pick<ExportBody, 'path' | 'paths' | 'selection' | 'marks'>;

/** Checks the selection of a request, and returns whether there is one. @throws BAD_REQUEST */
export function checkSelection({ path, paths, selection, marks }: Scope): boolean {
  if (marks && selection)
    throw apiError('BAD_REQUEST', { about: 'body must not have both marks and selection' });
  if (paths && selection)
    throw apiError('BAD_REQUEST', { about: 'body must not have both paths and selection' });
  if (paths?.some((each) => each === path || !isWithin(each, path)))
    throw apiError('BAD_REQUEST', { about: 'all paths must be descendants of path' });
  return (paths ?? selection) !== undefined;
}

/** Returns which rows the marks of a request include. A request without any includes all. */
export function markedBy(marks: SelectionMarks | undefined): (row: TickableRow) => boolean {
  return marks === undefined
    ? () => true
    : tickedBy({ subtrees: [{ path: '/', isTicked: false }, ...marks] });
}

/** Returns the tops of the selected subtrees; null if the request is for a whole one. */
export async function selectedTops(
  listings: Pick<ListingCache, 'get'>,
  { path, paths, selection }: Scope,
): Promise<string[] | null> {
  if (paths !== undefined) return topmostPaths(paths);
  if (selection === undefined) return null;
  const children = await listings.get(selection.listing, path).selected(selection);
  return children.map(({ name }) => joinPath(path, name));
}
