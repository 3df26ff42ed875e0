import { type QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { LucideProvider } from 'lucide-react';
import { TreeContext } from '../shared/stores/tree-context.ts';
import type { TreeStore } from '../shared/stores/tree-store.ts';
import { router } from './router.tsx';

interface AppProps {
  readonly queries: QueryClient;
  readonly tree: TreeStore;
}

/** Root component. Provides the query cache, and the znode tree store with its WebSocket. */
export function App({ queries, tree }: AppProps) {
  return (
    <QueryClientProvider client={queries}>
      <TreeContext value={tree}>
        <LucideProvider strokeWidth={1.75}>
          <RouterProvider router={router} />
        </LucideProvider>
      </TreeContext>
    </QueryClientProvider>
  );
}
