import type { EnsembleView } from '@vivarium/contract';
import { useRef } from 'react';
import { useStream } from '../../shared/stores/stream-store.ts';

/** Fields that change with each write or poll, and that the page Failover does not show. */
const UNSHOWN: ReadonlySet<string> = new Set([
  'zxid',
  'lagTxns',
  'nodeCount',
  'received',
  'sent',
  'outstanding',
  'latencyMs',
  'answerMs',
  'uptimeMs',
  'polledAtMs',
  'figures',
  'canary',
]);

const keyOf = (ensemble: EnsembleView | null): string =>
  JSON.stringify({ ...ensemble, failovers: null }, (field, value) => (UNSHOWN.has(field) ? null : value));

/** Returns the ensemble with current states but outdated counters, so that writes do not render the page. */
export function useEnsembleStates(): EnsembleView | null {
  const cached = useRef<{ readonly key: string; readonly ensemble: EnsembleView | null }>(null);
  return useStream(({ ensemble }) => {
    const key = keyOf(ensemble);
    if (cached.current?.key !== key || cached.current.ensemble?.failovers !== ensemble?.failovers)
      cached.current = { key, ensemble };
    return cached.current.ensemble;
  });
}
