import type { Capability, EnsembleView } from '@vivarium/contract';
import { useStream } from './stream-store.ts';

/** Whether an ensemble has a capability; false until the server has described the ensemble. */
export function hasCapability(ensemble: EnsembleView | null, capability: Capability): boolean {
  return ensemble?.capabilities?.includes(capability) === true;
}

/** Whether the ensemble of this page has a capability. */
export function useCapability(capability: Capability): boolean {
  return useStream(({ ensemble }) => hasCapability(ensemble, capability));
}
