import type { EnsembleView } from '@vivarium/contract';
import { isPartlySeen } from '@vivarium/timeline';

/** Whether the members are known to have no leader. Members that are all unreachable may still have one. */
export const isLeaderless = ({ verdict }: EnsembleView['standing']): boolean =>
  (verdict.kind === 'noQuorum' || verdict.kind === 'electing') && !isPartlySeen(verdict);
