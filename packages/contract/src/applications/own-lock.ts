import type { LockFacts, RecipeParticipant } from './recipes.ts';

/** Returns the waiters whose own session holds the lock. They wait forever if the holding thread asked again. */
export function waitersBehindOwnLock({ holders, waiters }: LockFacts): RecipeParticipant[] {
  const holding = new Set(holders.map(({ session }) => session));
  return waiters.filter(({ session }) => session !== null && holding.has(session));
}
