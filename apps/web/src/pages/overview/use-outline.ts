import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { OutlineView } from '@vivarium/contract';
import { useEffect } from 'react';
import { forgetEmptyOutline, outlineQuery } from '../../shared/api/outline.ts';
import { pastOutlineQuery } from '../../shared/api/past.ts';
import { useFollowedQuery } from '../../shared/stores/followed-query.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';

/** Returns the tree summary for the past time that the page shows; null while loading and after an error. */
export function usePastOutline(): { readonly outline: OutlineView | null; readonly error: Error | null } {
  const at = usePastMoment()?.at ?? null;
  const { data, error } = useQuery(pastOutlineQuery(at));
  return { outline: data ?? null, error };
}

/**
 * Returns a live summary of the znode tree, with one entry per application's subtree (such as `/kafka`). The server
 * computes the summary only while a visible page subscribes to it.
 */
export function useOutline(): OutlineView | null {
  const { session } = useTree();
  const queries = useQueryClient();
  useFollowedQuery(outlineQuery, {
    update: (change) => (change.kind === 'outline' ? change.outline : undefined),
  });
  useEffect(() => {
    session.setTopics({ outline: true });
    return () => {
      session.setTopics({ outline: false });
      // The next visit must not call the tree empty unless the server still does.
      forgetEmptyOutline(queries);
    };
  }, [session, queries]);
  return useQuery(outlineQuery).data ?? null;
}
