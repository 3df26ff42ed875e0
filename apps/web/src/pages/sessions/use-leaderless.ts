import { isLeaderless, useLive } from '../../shared/stores/live.ts';

/**
 * Returns whether session expiry is suspended because the ensemble has no leader. A standalone server needs no leader
 * to expire sessions.
 */
export function useLeaderless(): boolean {
  return useLive(isLeaderless);
}
