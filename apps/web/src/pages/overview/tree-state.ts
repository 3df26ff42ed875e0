import type { EnsembleView } from '@vivarium/contract';
import { isPartlySeen } from '@vivarium/timeline';

/**
 * - `frozen`: there is no leader, so the tree cannot change.
 * - `stale`: Vivarium does not see enough of the ensemble to know whether the tree changes.
 * - `split`: the servers may each have their own tree.
 */
export type TreeState = 'live' | 'frozen' | 'stale' | 'split';

/** Returns what may be said about the tree that was last read. */
export function treeStateOf(ensemble: EnsembleView | null): TreeState {
  if (ensemble === null) return 'live';
  const { verdict } = ensemble.standing;
  switch (verdict.kind) {
    case 'electing':
    case 'noQuorum':
      return isPartlySeen(verdict) ? 'stale' : 'frozen';
    case 'unreachable':
      // Embedded members can be stopped, but not be out of reach.
      return ensemble.embedded ? 'frozen' : 'stale';
    case 'unknown':
      return ensemble.client.state === 'connected' ? 'live' : 'stale';
    case 'split':
      return 'split';
    default:
      return 'live';
  }
}

/** Whether the tree cannot be read at present, as opposed to not having been read yet. */
export function isUnreadable(ensemble: EnsembleView | null): boolean {
  if (ensemble === null) return false;
  const { state, problem } = ensemble.client;
  return state === 'lost' || (state === 'connecting' && problem !== undefined);
}
