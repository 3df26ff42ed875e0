import type { AttentionItem, RecipeView } from '@vivarium/contract';
import type { Check } from './check.ts';

/** A lock is reported if it has been held for longer than this while other clients wait for it, ms. */
const HELD_MS = 300_000;
/** A lock is reported only if its current holder has held it at least this many times as long as the previous one. */
const UNUSUAL = 10;

/** Finds locks that are held unusually long while others wait. */
export function longLockCheck(recipes: () => readonly RecipeView[]): Check {
  /** Per lock path: the current holder, when it acquired the lock, and how long the previous holder held it. */
  const before = new Map<string, { holder: string; sinceMs: number; usualMs: number }>();
  return {
    everyMs: 10_000,
    needsPage: () => false,
    async run(nowMs) {
      const locks = recipes().filter(({ facts }) => facts.kind === 'lock');
      for (const path of before.keys()) if (!locks.some((lock) => lock.path === path)) before.delete(path);
      return locks.flatMap(({ path, facts }): AttentionItem[] => {
        const holder = facts.kind === 'lock' ? facts.holders[0] : undefined;
        if (facts.kind !== 'lock' || holder === undefined || holder.heldSinceMs === null) return [];
        const known = before.get(path);
        const isSame = known?.holder === holder.name;
        const usualMs =
          isSame || known === undefined ? (known?.usualMs ?? 0) : holder.heldSinceMs - known.sinceMs;
        before.set(path, { holder: holder.name, sinceMs: holder.heldSinceMs, usualMs });
        const heldMs = nowMs - holder.heldSinceMs;
        if (facts.waiters.length === 0 || heldMs < Math.max(HELD_MS, UNUSUAL * usualMs)) return [];
        const { text, name, session } = holder;
        return [
          {
            code: 'lockHeld',
            path,
            holder: text === null || text.trim() === '' ? name : text.trim(),
            alias: session,
            waiting: facts.waiters.length,
            sinceMs: holder.heldSinceMs,
          },
        ];
      });
    },
  };
}
