import { LIVE_CAPABILITIES, type SourceCapability } from '@vivarium/contract';

// The development server sends the document unchanged, and always shows a running ensemble.
const stated: readonly string[] =
  globalThis.document?.documentElement.dataset.capabilities?.split(' ') ?? LIVE_CAPABILITIES;

/** Whether the source of this page has a capability. For those that differ between ensembles, see `useCapability`. */
export function sourceHas(capability: SourceCapability): boolean {
  return stated.includes(capability);
}
