import type { SearchBody } from '@vivarium/contract';
import { pathWordsOf } from '@vivarium/jute';
import { isDottedKey } from '@vivarium/values';
import { hasWildcard, type SearchSearch } from '../../../shared/url/search-search.ts';

/** Maximum length of a search text that the server accepts, in characters. */
export const QUERY_MAX = 1_000;

/** The search that every znode passes. */
export const EVERY_NAME = { q: '*', in: 'name', as: 'glob' } as const;

/** Returns the request for the search that an address describes. */
export function searchBodyOf({ q = '', under = '/', ...requested }: SearchSearch): SearchBody {
  return {
    under,
    query: q,
    in: requested.in === undefined ? ['name', 'data'] : [requested.in],
    as: requested.as ?? 'text',
    ...(requested.as === 'glob' && hasWildcard(q) && { orText: true }),
    ...(requested.in !== 'data' && pathWordsOf(q).length > 0 && { byWords: true }),
    ...(requested.in !== 'name' &&
      (requested.as ?? 'text') === 'text' &&
      isDottedKey(q) && { orNestedKey: true }),
    matchCase: requested.case === '1',
  };
}
