import type { ProposedChange, ZnodeImpact, ZnodeMeanings } from '@vivarium/contract';

/** Returns the server's response about a znode, whose `harmful` changes need a confirmation. */
export function impactOf(meanings: object = {}, ...harmful: ProposedChange[]): ZnodeImpact {
  const of = (change: ProposedChange) =>
    harmful.includes(change) ? [{ code: 'HARMS_APPLICATION' as const, names: ['/a'] }] : [];
  const confirmations = { delete: of('delete'), save: of('save'), acl: of('acl'), aclBelow: of('aclBelow') };
  return { own: null, below: [], ...(meanings as Partial<ZnodeMeanings>), confirmations };
}
