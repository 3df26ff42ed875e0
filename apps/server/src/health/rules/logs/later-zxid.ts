import { inServerLog } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { aboutCrowd, isRecent, loggedProblems, logRuleOutcome, sortedUnique } from './logged.ts';

const RECENT_MS = 120_000;
/** A single refusal is normal when a client moves to a follower that is a moment behind. */
const REFUSALS_MIN = 2;

export const laterZxid = defineRule({
  id: 'later-zxid',
  area: 'clients',
  level: 'now',
  title: localize((t) => t.laterZxid.title),
  when: "a member's log shows that it keeps rejecting a client that has seen a newer zxid than the member has",
  pendingMs: 10_000,
  command: inServerLog('Refusing session'),
  needs: { status, serverLogs },
  check(facts, clock) {
    const refused = loggedProblems(facts, 'later-zxid')
      .filter((each) => isRecent(each, clock, RECENT_MS, REFUSALS_MIN))
      .filter(({ member, event }) => BigInt(event.seen) > BigInt(member?.zxid ?? event.last));
    const clients = sortedUnique(refused.map(({ event }) => event.client));
    const findings = refused
      .filter(({ event }) => event.client === clients[0])
      .slice(0, 1)
      .map(
        ({ where, event }): FindingDraft => ({
          ...aboutCrowd(clients),
          texts: localize((t) => t.laterZxid.found({ ...where, ...event, clients: clients.length })),
        }),
      );
    return logRuleOutcome(facts, findings);
  },
});
