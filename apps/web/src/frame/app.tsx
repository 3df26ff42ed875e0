import { QueryClientProvider } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { LucideProvider } from 'lucide-react';
import { useEffect, useState } from 'react';
import { createQueryClient } from '../shared/api/query-client.ts';
import { TreeContext } from '../shared/stores/tree-context.ts';
import { TreeStore } from '../shared/stores/tree-store.ts';
import { isHome } from '../shared/wire/address.ts';
import { router } from './router.tsx';

/** Root component. Owns the query cache, the WebSocket and the znode tree store. */
export function App() {
  const [queries] = useState(createQueryClient);
  const [tree] = useState(() => new TreeStore(queries));
  useEffect(() => {
    if (isHome) return;
    tree.start();
    return () => tree.stop();
  }, [tree]);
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
