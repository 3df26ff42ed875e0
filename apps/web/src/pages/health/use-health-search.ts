import { useNavigate, useSearch } from '@tanstack/react-router';
import { type HealthSearch, validateHealthSearch } from '../../shared/url/page-search.ts';

type SearchChange = { readonly [Key in keyof HealthSearch]?: HealthSearch[Key] | undefined };

/** Returns the page's state from the URL, and a function that changes a part of it. */
export function useHealthSearch(): readonly [HealthSearch, (change: SearchChange) => void] {
  const search = useSearch({ from: '/c/$conn/health', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/health' });
  return [
    search,
    (change) => void navigate({ search: validateHealthSearch({ ...search, ...change }), replace: true }),
  ];
}
