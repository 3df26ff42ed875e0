import type { ZnodeMeaning, ZnodeMeanings } from './application-page.ts';

/** A move counts as a delete. `aclBelow` sets the ACL of a whole subtree. */
export type ProposedChange = 'delete' | 'save' | 'acl' | 'aclBelow';

const EFFECT_OF = {
  delete: 'ifDeleted',
  save: 'ifChanged',
  acl: 'ifAclChanged',
  aclBelow: 'ifAclChanged',
} as const;

/** Returns the meanings that a change of a znode affects, each with what its application would do. */
export function changeEffects(
  { own, below }: ZnodeMeanings,
  change: ProposedChange,
): { readonly meaning: ZnodeMeaning; readonly effect: ZnodeMeaning['ifDeleted'] }[] {
  const reached = change === 'delete' || change === 'aclBelow' ? below : [];
  return [...(own === null ? [] : [own]), ...reached].map((meaning) => ({
    meaning,
    effect: meaning[EFFECT_OF[change]],
  }));
}
