import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { OPEN_FILES } from '../../fixes/look.ts';
import { wanting } from '../../fixes/steps.ts';
import { outcome, unresolved } from './logged.ts';
import { say } from './say.ts';

export const epochFiles = defineRule({
  id: 'epoch-files',
  level: 'now',
  title: say((t) => t.epochFiles.title),
  when: 'a member does not serve, and its log says that currentEpoch or acceptedEpoch does not fit',
  needs: { status, serverLogs },
  check(facts) {
    const found = unresolved(facts, 'epoch-files', 'epoch-ahead').map(
      ({ about, where, event, member }): FindingDraft => {
        const words = say(({ epochFiles: t }) =>
          event.kind === 'epoch-ahead' ? t.ahead({ ...where, ...event }) : t.found({ ...where, ...event }),
        );
        // A member that is ahead of its leader may be the only one with the right data.
        const kind = event.kind === 'epoch-ahead' ? 'keep' : 'load';
        return { ...about, ...wanting(words, member && { kind, members: [member] }, OPEN_FILES) };
      },
    );
    return outcome(facts, found);
  },
});
