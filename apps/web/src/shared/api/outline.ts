import { type QueryClient, queryOptions, skipToken } from '@tanstack/react-query';
import type { OutlineView } from '@vivarium/contract';

/** The summary of the live tree. It has no route, because the stream sends it whole. */
export const outlineQuery = queryOptions<OutlineView | null>({
  queryKey: ['outline'],
  queryFn: skipToken,
  gcTime: Number.POSITIVE_INFINITY,
});

export function forgetEmptyOutline(queries: QueryClient): void {
  queries.setQueryData(outlineQuery.queryKey, (previous) =>
    previous?.applications.length === 0 ? null : previous,
  );
}
