import { rateOf } from '../../../source/server-logs/recurrence.ts';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { aboutLog, logRuleOutcome } from './logged.ts';

/** Kubernetes waits up to five minutes before it starts a container again. */
const RESOLVE_AFTER_MS = 600_000;

export const restarts = defineRule({
  id: 'restarts',
  level: 'soon',
  title: localize((t) => t.restarts.title),
  when: "a member's log shows at least as many starts within an hour as the limit, and they have not stopped",
  limit: 4,
  command: LAST_ERRORS,
  needs: { status, serverLogs },
  check(facts, { nowMs, limit }) {
    const findings = (facts.serverLogs ?? []).flatMap(
      ({ path, member, trouble, lagMs = 0 }): FindingDraft[] => {
        const rate = rateOf(trouble?.starts ?? [], nowMs - lagMs, {
          least: limit,
          resolveAfterMs: RESOLVE_AFTER_MS,
        });
        if (rate === null) return [];
        const texts = localize((t) => t.restarts.found(member?.name ?? path, path, rate));
        return [{ ...aboutLog(facts.status, path, member), value: rate.count, texts }];
      },
    );
    return logRuleOutcome(facts, findings);
  },
});
