import { inParallel } from '@vivarium/base';
import { CHILD_LISTS_MAX, type ChildrenPage } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import type { ZnodeReader } from './znode-reader.ts';

const LISTS_IN_FLIGHT = 10;
/** No further list is begun after this many children, each of which can cost the ensemble a read. */
const ROWS_MAX = 500;
/** A znode with more children is listed only if it was asked for. */
const WIDE = 60;

/** Lists the children of `paths` and of `depth` levels below them, upper levels first, as far as the limits allow. */
export async function readChildLists(
  reader: Pick<ZnodeReader, 'children'>,
  paths: readonly string[],
  depth: number,
): Promise<ChildrenPage[]> {
  const pages: ChildrenPage[] = [];
  let rows = 0;
  const list = async (path: string): Promise<string[]> => {
    // The caller learns why a list is missing when it asks for that one alone.
    const page = rows < ROWS_MAX ? await reader.children(path, undefined).catch(() => null) : null;
    if (page === null) return [];
    pages.push(page);
    rows += page.rows.length;
    return page.rows
      .filter(({ stat }) => stat !== null && stat.numChildren > 0 && stat.numChildren <= WIDE)
      .map(({ name }) => joinPath(path, name));
  };
  let level = paths;
  for (let below = 0; below <= depth; below += 1)
    level = (await inParallel(level.slice(0, CHILD_LISTS_MAX - pages.length), LISTS_IN_FLIGHT, list)).flat();
  return pages;
}
