import { OPEN_FILES } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { isServing, status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { logRuleOutcome, unresolvedProblems } from './logged.ts';

const lacksSnapshot = ({ cause }: { cause: string }): boolean => cause.includes('No snapshot found');

export const cannotLoad = defineRule({
  id: 'cannot-load',
  area: 'data',
  level: 'now',
  title: localize((t) => t.cannotLoad.title),
  when: 'a member is not serving requests, and its log shows that it cannot load a transaction log or snapshot',
  command: OPEN_FILES,
  needs: { status, serverLogs },
  check(facts) {
    // The rule oversized-transaction reports the others, with another fix.
    const all = unresolvedProblems(facts, 'cannot-load').filter(({ event }) => event.damage !== 'oversized');
    // Pasted lines come without members, and do not show that the whole ensemble is down.
    const isDown = facts.status.members.length > 0 && !facts.status.members.some(isServing);
    const findings = all.map(({ about, where, event }): FindingDraft => {
      const hasNoSnapshot = lacksSnapshot(event);
      const texts = localize(({ cannotLoad: t }) =>
        hasNoSnapshot ? t.noSnapshot(where) : t.found({ ...where, ...event }),
      );
      return { ...about, texts, procedure: isDown ? 'restore' : 'replace' };
    });
    return logRuleOutcome(facts, findings);
  },
});
