import type { RecipeView } from '@vivarium/contract';

/** The role of a session in a recipe, such as holding a lock or waiting in an election. */
export interface RecipeRole {
  readonly path: string;
  readonly part: 'holds.lock' | 'waits.lock' | 'holds.election' | 'waits.election' | 'holds.group';
  /** The client that takes over if this session ends; null if no client would, or if this session only waits. */
  readonly next: string | null;
}

/** Returns the roles of a session in the given recipes. */
export function holdingsOf(alias: string, recipes: readonly RecipeView[]): RecipeRole[] {
  return recipes.flatMap(({ path, facts }): RecipeRole[] => {
    const isIts = ({ session }: { readonly session: string | null }) => session === alias;
    if (facts.kind === 'lock') {
      // If several readers share the lock, closing one of their sessions does not pass the lock on.
      const next = facts.holders.length === 1 ? (facts.next[0] ?? null) : null;
      if (facts.holders.some(isIts)) return [{ path, part: 'holds.lock', next }];
      return facts.waiters.some(isIts) ? [{ path, part: 'waits.lock', next: null }] : [];
    }
    if (facts.kind === 'election') {
      if (facts.leader !== null && isIts(facts.leader)) {
        return [{ path, part: 'holds.election', next: facts.candidates[0]?.name ?? null }];
      }
      return facts.candidates.some(isIts) ? [{ path, part: 'waits.election', next: null }] : [];
    }
    if (facts.kind !== 'group') return [];
    return facts.members.some(isIts) ? [{ path, part: 'holds.group', next: null }] : [];
  });
}
