import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { heldLocks } from '../../facts/recipes.ts';
import { say } from './say.ts';

const HELD_MS = 300_000;
/** The holder must also have held the lock this many times as long as the previous one. */
const UNUSUAL = 10;

export const heldLock = defineRule({
  id: 'held-lock',
  level: 'now',
  title: say((t) => t.heldLock.title),
  when: 'clients wait for a lock that is held for 5 min, and ten times longer than before',
  needs: { heldLocks },
  check: ({ heldLocks }, { nowMs }) => ({
    found: heldLocks
      .filter(
        ({ waiting, sinceMs, usualMs }) =>
          waiting > 0 && nowMs - sinceMs >= Math.max(HELD_MS, UNUSUAL * usualMs),
      )
      .map(
        ({ path, holder: { name }, waiting, sinceMs }): FindingDraft => ({
          ...aboutZnode(path),
          link: { page: 'recipes/locks', search: { path } },
          sinceMs,
          words: say((t) => t.heldLock.found({ path, name, waiting })),
        }),
      ),
  }),
});
