import { defineRule, type Found } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { hasLeader, OPEN_COMMAND, outcome, unresolved } from './logged.ts';
import { say } from './say.ts';

export const cannotLoad = defineRule({
  id: 'cannot-load',
  level: 'now',
  title: say((t) => t.cannotLoad.title),
  when: 'a member does not serve, and its log says that it cannot load a transaction log or snapshot',
  needs: { status, serverLogs },
  check(facts) {
    const found = unresolved(facts, 'cannot-load')
      // The rule oversized-transaction reports these, with another fix.
      .filter(({ event }) => event.damage !== 'oversized')
      .map(({ about, where, event }): Found => {
        const hasCopy = hasLeader(facts);
        return {
          ...about,
          copy: OPEN_COMMAND,
          words: say((t) => t.cannotLoad.found({ ...where, ...event, hasCopy })),
        };
      });
    return outcome(facts, found, 'Unable to load database');
  },
});
