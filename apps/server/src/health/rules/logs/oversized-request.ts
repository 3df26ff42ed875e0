import { inServerLog } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutClient } from '../../engine/subjects.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { isRecent, lifetimeOf, loggedProblems, logRuleOutcome, recurringWarnings } from './logged.ts';

const RECENT_MS = 300_000;

export const oversizedRequest = defineRule({
  id: 'oversized-request',
  area: 'clients',
  level: 'now',
  title: localize((t) => t.oversizedRequest.title),
  when: "a member's log shows that it disconnected a client for a request larger than jute.maxbuffer, either in the last 5 minutes or repeatedly",
  command: inServerLog('Len error'),
  needs: { status, serverLogs },
  check(facts, clock) {
    const spanMs = lifetimeOf(recurringWarnings(facts, clock), 'oversized-request', RECENT_MS);
    const recent = loggedProblems(facts, 'oversized-request').filter((each) => isRecent(each, clock, spanMs));
    // A client that retries has entries for several sessions and members.
    const byClient = new Map<string, (typeof recent)[number]>();
    for (const each of recent) {
      const key = each.event.client ?? each.where.name;
      byClient.set(key, { ...each, count: each.count + (byClient.get(key)?.count ?? 0) });
    }
    const findings = [...byClient.values()].map(
      ({ about, where, count, event: { client, bytes } }): FindingDraft => ({
        ...(client === null ? about : aboutClient(client)),
        value: bytes,
        texts: localize((t) => t.oversizedRequest.found({ ...where, client, size: bytes, times: count })),
      }),
    );
    return logRuleOutcome(facts, findings);
  },
});
