import { defineRule, type Found } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { hasLeader, OPEN_COMMAND, outcome, unresolved } from './logged.ts';
import { say } from './say.ts';

export const epochFiles = defineRule({
  id: 'epoch-files',
  level: 'now',
  title: say((t) => t.epochFiles.title),
  when: 'a member does not serve, and its log says that currentEpoch or acceptedEpoch does not fit',
  needs: { status, serverLogs },
  check(facts) {
    const hasCopy = hasLeader(facts);
    const found = unresolved(facts, 'epoch-files', 'epoch-ahead').map(({ about, where, event }): Found => {
      const words = say(({ epochFiles: t }) =>
        event.kind === 'epoch-ahead'
          ? t.ahead({ ...where, ...event })
          : t.found({ ...where, ...event, hasCopy }),
      );
      return { ...about, words, ...(event.kind === 'epoch-files' && { copy: OPEN_COMMAND }) };
    });
    return outcome(facts, found, 'is older than the last zxid');
  },
});
