import { inParallel } from '@vivarium/base';
import type { JobItem, JobView, ReplacePlanBody } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import { orRefusal } from '../../tree/tree-reader.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';
import { countOf } from '../../writes/jobs/job-counts.ts';

const IN_FLIGHT = 64;

/**
 * Checks that a search has listed all results that a replace asks for, and returns whether the replace may also cover
 * znodes that the search could not read. Neither matters for a selection of listed results without children, which is
 * the only way to work through a parent with more results than a search lists.
 *
 * @throws SEARCH_TRUNCATED
 */
export async function checkSearchCoverage(
  reader: ZnodeReader,
  search: JobView,
  hits: readonly JobItem[],
  { paths, marks }: Pick<ReplacePlanBody, 'paths' | 'marks'>,
): Promise<boolean> {
  const isTruncated = search.itemsFound > search.items;
  if (!isTruncated && countOf(search, 'hidden') === 0) return false;
  const selected = marks?.flatMap(({ path, isTicked }) => (isTicked ? path : [])) ?? paths;
  const listed = new Set(hits.map(({ path }) => path));
  if (selected?.every((path) => listed.has(path))) {
    const stats = await inParallel(selected, IN_FLIGHT, (path) => orRefusal(() => reader.stat(path)));
    if (stats.every((stat) => stat === null || (typeof stat !== 'string' && stat.numChildren === 0)))
      return false;
  }
  if (isTruncated) throw apiError('SEARCH_TRUNCATED');
  return true;
}
