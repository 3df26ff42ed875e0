import { moment } from './moment-search.ts';
import { flag, matching, oneOf, pathBelowRoot, searchValidator } from './search-validator.ts';

/** URL parameters of the Search page. */
export const validateSearchSearch = searchValidator({
  q: (value) => value.slice(0, 1_000),
  /** Whether to search znode names or data; both if omitted. */
  in: oneOf('name', 'data'),
  under: pathBelowRoot,
  as: oneOf('exact', 'glob'),
  case: flag,
  view: oneOf('sizes'),
  /** The job whose results are shown. */
  job: matching(/^[a-z0-9-]{1,40}$/),
  at: moment,
});
export type SearchSearch = ReturnType<typeof validateSearchSearch>;

export const hasWildcard = (q: string): boolean => /[*?]/.test(q);

/** Returns the search that finds the names that a filter lists. Like the filter, it ignores blanks around the text. */
export function searchOfFilter(typed: string): Pick<SearchSearch, 'q' | 'as'> {
  const q = typed.trim() || typed;
  return hasWildcard(q) ? { q, as: 'glob' } : { q };
}
