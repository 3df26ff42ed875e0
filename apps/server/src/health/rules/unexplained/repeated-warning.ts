import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { aboutWriters, logRuleOutcome, recurringWarnings } from '../logs/logged.ts';
import { localize } from './localize.ts';

export const repeatedWarning = defineRule({
  id: 'repeated-warning',
  area: 'quorum',
  level: 'soon',
  title: localize((t) => t.repeatedTitle),
  when: 'a serving member keeps logging a warning that no other rule reports and that is not known to be harmless',
  command: LAST_ERRORS,
  needs: { status, serverLogs },
  check(facts, clock) {
    const all = recurringWarnings(facts, clock)
      .filter(({ kind }) => kind === null || kind === 'login-failed' || kind === 'quota-exceeded')
      .map((each) => ({ ...each, key: each.kind ?? each.meaning ?? each.id }));
    const byKey = new Map(all.map((each) => [each.key, each]));
    const findings = [...byKey.values()].map(({ key, where, meaning, rate }): FindingDraft => {
      const same = all.filter((each) => each.key === key);
      const { about, name } = aboutWriters(facts, same);
      return { ...about, key, texts: localize((t) => t.repeated({ ...where, name }, meaning, rate)) };
    });
    return logRuleOutcome(facts, findings);
  },
});
