import type { QueryClient } from '@tanstack/react-query';
import { live } from '../stores/live.ts';
import { faultOf } from '../wire/fault.ts';

/** Repeats the reads that a lost link has failed, once it is back. Returns a function that stops this. */
export function refetchUnreached(queries: QueryClient): () => void {
  let wasLive = false;
  return live.subscribe(() => {
    const isLive = live.get().link.state === 'live';
    const isBack = isLive && !wasLive;
    wasLive = isLive;
    if (!isBack) return;
    void queries.refetchQueries(
      {
        type: 'active',
        predicate: ({ state }) => state.error !== null && faultOf(state.error).code === 'UNREACHABLE',
      },
      { cancelRefetch: false },
    );
  });
}
