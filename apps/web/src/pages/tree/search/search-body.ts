import type { SearchBody } from '@vivarium/contract';
import { pathWordsOf } from '@vivarium/jute';
import { isDottedKey } from '@vivarium/values';
import { hasWildcard, type SearchSearch } from '../../../shared/url/search-search.ts';

/** Maximum length of a search text that the server accepts, in characters. */
export const QUERY_MAX = 1_000;

/** The search that every znode passes. */
export const EVERY_NAME = { q: '*', in: 'name', as: 'glob' } as const;

/** Returns the request for the search that an address describes. */
export function searchBodyOf({ q = '', under = '/', ...asked }: SearchSearch): SearchBody {
  return {
    under,
    query: q,
    in: asked.in === undefined ? ['name', 'data'] : [asked.in],
    as: asked.as ?? 'text',
    ...(asked.as === 'glob' && hasWildcard(q) && { orText: true }),
    ...(asked.in !== 'data' && pathWordsOf(q).length > 0 && { byWords: true }),
    ...(asked.in !== 'name' && (asked.as ?? 'text') === 'text' && isDottedKey(q) && { orNestedKey: true }),
    matchCase: asked.case === '1',
  };
}
