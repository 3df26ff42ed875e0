import { rateOf } from '../../../source/server-logs/recurrence.ts';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { newestLogOf, serverLogs } from '../../facts/server-logs.ts';
import { isServing, status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { logRuleOutcome } from './logged.ts';

const RESOLVE_AFTER_MS = 600_000;

/** Unlike `leader-changes`, it sees the elections before Vivarium started. Without logs, only that rule is listed. */
export const repeatedElections = defineRule({
  id: 'repeated-elections',
  area: 'quorum',
  level: 'soon',
  title: localize((t) => t.repeatedElections.title),
  when: 'elections per hour reach the limit in most members’ logs and are still occurring',
  // A rolling restart of five members takes a process through four elections at most.
  limit: 5,
  command: LAST_ERRORS,
  needs: { status, serverLogs },
  check(facts, context) {
    const { limit } = context;
    const { members } = facts.status;
    // Nobody serves during the next election, which refutes nothing.
    if (!members.some(isServing)) return { isUnused: true, isUnknown: () => true };
    const logs = members.filter(isServing).flatMap(({ id }) => newestLogOf(facts.serverLogs, id) ?? []);
    if (logs.every(({ member }) => member?.mode === 'standalone')) return { isUnused: true };
    const findings = logs.flatMap(({ path, member, trouble, lagMs = 0 }): FindingDraft[] => {
      const rate = rateOf(trouble?.elections ?? [], context.nowMs - lagMs, {
        least: limit,
        resolveAfterMs: RESOLVE_AFTER_MS,
      });
      if (rate === null) return [];
      const texts = localize((t) => t.repeatedElections.found(member?.name ?? path, path, rate));
      return [{ ...aboutEnsemble(members), value: rate.count, texts }];
    });
    // A single follower that keeps losing the leader logs elections too; see `join-loop`.
    return logRuleOutcome(facts, findings.length > logs.length / 2 ? findings.slice(0, 1) : []);
  },
});
