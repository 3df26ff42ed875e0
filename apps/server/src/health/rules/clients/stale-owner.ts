import { hostOf } from '@vivarium/contract';
import { defineRule, type Found } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { cons } from '../../facts/commands.ts';
import { owners } from '../../facts/owners.ts';
import { shellLine } from '../shell-line.ts';
import { say } from './say.ts';

/** A client that moves to another member is connected again within this time, ms. */
const ABSENT_MS = 8_000;
/** A session that expires sooner after it was first missed is gone before anybody could react, ms. */
const LINGERS_MS = 20_000;
const PATHS_MAX = 3;

export const staleOwner = defineRule({
  id: 'stale-owner',
  level: 'now',
  title: say((t) => t.staleOwner.title),
  when: 'the owner of an ephemeral znode has no connection and is not heard for 8 s, and has at least 20 s left',
  needs: { owners, cons },
  check({ owners: { owners, hasExpiries } }, { nowMs }) {
    if (!hasExpiries) return { gaps: [{ reason: say((t) => t.silentSession.noExpiries) }] };
    const missing = owners.flatMap(({ absent, expiresMs, ...owner }) =>
      absent !== null && expiresMs !== null && expiresMs > Math.max(nowMs, absent.sinceMs + LINGERS_MS)
        ? [{ ...owner, ...absent, expiresMs }]
        : [],
    );
    const stale = missing.filter(({ sinceMs, untilMs }) => untilMs - sinceMs >= ABSENT_MS);
    const found = stale.flatMap(({ alias, address, ephemerals, sinceMs, expiresMs }) =>
      ephemerals
        .toSorted()
        .slice(0, PATHS_MAX)
        .map((path): Found => {
          const facts = { path, alias, host: address && hostOf(address), n: ephemerals.length };
          const words = say((t) => t.staleOwner.found(facts));
          return { ...aboutZnode(path), sinceMs, dueMs: expiresMs, words, ...shellLine('delete', path) };
        }),
    );
    return { found };
  },
});
