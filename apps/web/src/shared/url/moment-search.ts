import { useNavigate, useSearch } from '@tanstack/react-router';
import { matching } from './search-validator.ts';

const MOMENT =
  /^(0x[0-9a-f]{1,16}|\d{1,15}|\d{4}-\d{2}-\d{2}T[0-9:.]{5,12}(Z|[+-]\d{2}:\d{2})|backup:[^\W_][\w.-]{0,79})$/;

/** URL parameter that selects a past point in time, as a zxid, a timestamp or `backup:ID`. */
interface MomentSearch {
  at?: string | undefined;
}

export const moment = matching(MOMENT);

/** Returns the past point in time that the URL selects; null for the live view. */
export function useMomentParam(): string | null {
  return useSearch({ strict: false, select: ({ at }) => at ?? null });
}

/** Returns a function that shows the current page and selection at another time; pass undefined for the live view. */
export function useGoToMoment(): (at: string | undefined, replace?: boolean) => void {
  const navigate = useNavigate();
  return (at, replace = false) =>
    // The cast is needed because the route is not known statically, so the router types `at` as undefined.
    // The results of a search job belong to the tree that it read.
    void navigate({
      to: '.',
      search: (current) => ({ ...current, at: at as undefined, job: undefined as never }),
      replace,
    });
}

/** Carries the `at` parameter (the past time being viewed) over to a linked page. `at: undefined` clears it. */
export function keepMoment<T extends MomentSearch>({
  search,
  next,
}: {
  readonly search: T;
  readonly next: (search: T) => T;
}): T {
  const result = next(search);
  return 'at' in result || search.at === undefined ? result : { ...result, at: search.at };
}
