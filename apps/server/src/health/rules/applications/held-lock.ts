import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { HELD_MS, heldLocks } from '../../facts/recipes.ts';
import { shellLine } from '../shell-line.ts';
import { localize } from './localize.ts';

/** The holder of a lock that changes hands must also have held it this many times as long as the previous one. */
const UNUSUAL = 10;
/** A lock changes hands regularly after this many short holds in a row. A rolling restart of the members causes fewer. */
const REGULAR_HOLDS = 10;

export const heldLock = defineRule({
  id: 'held-lock',
  area: 'applications',
  level: 'now',
  title: localize((t) => t.heldLock.title),
  when: 'clients are waiting for a lock that has been held ten times longer than usual; Advice unless the lock was seen changing owners regularly',
  pendingMs: HELD_MS,
  isOrdinaryAtFirst: true,
  needs: { heldLocks },
  check: ({ heldLocks }) => ({
    findings: heldLocks
      .filter(({ waiting }) => waiting > 0)
      .map((lock): FindingDraft => {
        const { path, holder, waiting, sinceMs, usualMs, shortHolds, isReused } = lock;
        // Znodes cannot tell a stuck holder from an elected leader. Only the lock's past can.
        const isRegular = isReused && shortHolds >= REGULAR_HOLDS;
        const usualWording = isRegular ? 'found' : 'unclear';
        const wording = lock.isBehindOwnLock ? 'ownLock' : usualWording;
        return {
          ...aboutZnode(path),
          link: { page: 'recipes/locks', search: { path } },
          level: isRegular ? 'now' : 'advice',
          sinceMs,
          isDated: true,
          pendingMs: Math.max(HELD_MS, UNUSUAL * usualMs),
          texts: localize((t) => t.heldLock[wording]({ path, name: holder.name, waiting })),
          ...shellLine('ls', path),
        };
      }),
  }),
});
