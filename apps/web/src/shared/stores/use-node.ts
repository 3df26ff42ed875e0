import { useQuery } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { useSyncExternalStore } from 'react';
import { nodeQuery } from './node-query.ts';
import { znodes } from './znodes.ts';

export interface NodeResult {
  readonly data: NodeView | undefined;
  readonly error: Error | null;
  readonly isError: boolean;
  readonly isPending: boolean;
}

/** Reads a whole znode of the live tree, and returns it from the store with the state of that read. */
export function useNode(path: string, enabled = true): NodeResult {
  const { data: isLoaded, error, isError, isPending } = useQuery({ ...nodeQuery(path), enabled });
  const data = useSyncExternalStore(znodes.subscribe, () => (isLoaded ? znodes.node(path) : undefined));
  return { data, error, isError, isPending };
}
