import type { QueryClient } from '@tanstack/react-query';
import { faultOf } from '../wire/fault.ts';

/** Repeats the reads that a lost link has failed. */
export function refetchUnreached(queries: QueryClient): void {
  void queries.refetchQueries(
    {
      type: 'active',
      predicate: ({ state }) => state.error !== null && faultOf(state.error).code === 'UNREACHABLE',
    },
    { cancelRefetch: false },
  );
}
