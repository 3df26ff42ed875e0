import { rateOf } from '../../../source/server-logs/recurrence.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember } from '../../engine/subjects.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { outcome } from './logged.ts';
import { say } from './say.ts';

/** Kubernetes waits up to five minutes before it starts a container again. */
const CALM_MS = 600_000;

export const restarts = defineRule({
  id: 'restarts',
  level: 'soon',
  title: say((t) => t.restarts.title),
  when: "a member's log shows at least as many starts within an hour as the limit, and they have not stopped",
  limit: 4,
  needs: { status, serverLogs },
  check(facts, { nowMs, limit }) {
    const found = (facts.serverLogs ?? []).flatMap(({ path, member, trouble, lagMs = 0 }): FindingDraft[] => {
      const rate = rateOf(trouble?.starts ?? [], nowMs - lagMs, { least: limit, calmMs: CALM_MS });
      if (rate === null) return [];
      const about = member ? aboutMember(member) : { ...aboutEnsemble(facts.status.members), key: path };
      const words = say((t) => t.restarts.found(member?.name ?? path, path, rate));
      return [{ ...about, value: rate.count, words }];
    });
    return outcome(facts, found);
  },
});
