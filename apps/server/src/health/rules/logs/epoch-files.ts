import { OPEN_FILES } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { logRuleOutcome, unresolvedProblems } from './logged.ts';

export const epochFiles = defineRule({
  id: 'epoch-files',
  area: 'data',
  level: 'now',
  title: localize((t) => t.epochFiles.title),
  when: 'a member is not serving requests, and its log shows an invalid currentEpoch or acceptedEpoch',
  command: OPEN_FILES,
  procedure: 'replace',
  needs: { status, serverLogs },
  check(facts) {
    const findings = unresolvedProblems(facts, 'epoch-files', 'epoch-ahead').map(
      ({ about, where, event }): FindingDraft => {
        const texts = localize(({ epochFiles: t }) =>
          event.kind === 'epoch-ahead' ? t.ahead({ ...where, ...event }) : t.found({ ...where, ...event }),
        );
        return { ...about, texts };
      },
    );
    return logRuleOutcome(facts, findings);
  },
});
