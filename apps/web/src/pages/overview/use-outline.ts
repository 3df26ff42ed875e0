import { useQuery } from '@tanstack/react-query';
import type { OutlineView } from '@vivarium/contract';
import { useEffect } from 'react';
import { pastOutlineQuery } from '../../shared/api/past.ts';
import { createStore, useStore } from '../../shared/store.ts';
import { changes } from '../../shared/stores/changes.ts';
import { useTree } from '../../shared/stores/tree-context.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';

const outline = createStore<OutlineView | null>(null);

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
  useEffect(() => {
    const stop = changes.on('outline', (change) => outline.set(change.outline));
    session.look({ outline: true });
    return () => {
      stop();
      session.look({ outline: false });
      // The next visit must not call the tree empty unless the server still does.
      if (outline.get()?.applications.length === 0) outline.set(null);
    };
  }, [session]);
  return useStore(outline, (now) => now);
}
