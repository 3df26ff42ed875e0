import { useStore } from '../../shared/store.ts';
import { live } from '../../shared/stores/live.ts';

/** Returns whether session expiry is suspended for lack of a leader. A standalone server expires sessions itself. */
export function useLeaderless(): boolean {
  return useStore(live, ({ ensemble }) => {
    const kind = ensemble?.standing.verdict.kind;
    return kind === 'electing' || kind === 'noQuorum' || kind === 'unreachable';
  });
}
