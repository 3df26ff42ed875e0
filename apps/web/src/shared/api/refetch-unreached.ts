import type { QueryClient } from '@tanstack/react-query';
import { changes } from '../stores/changes.ts';
import { faultOf } from '../wire/fault.ts';

/** Repeats the reads that a lost link has failed, once it is back. Returns a function that stops this. */
export function refetchUnreached(queries: QueryClient): () => void {
  return changes.onMissed(() => {
    void queries.refetchQueries(
      {
        type: 'active',
        predicate: ({ state }) => state.error !== null && faultOf(state.error).code === 'UNREACHABLE',
      },
      { cancelRefetch: false },
    );
  });
}
