import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { mntr } from '../../facts/mntr.ts';
import { shortSessions } from '../../facts/short-sessions.ts';
import { status } from '../../facts/status.ts';
import { aboutClients } from '../logs/logged.ts';
import { closedConnections } from './busy-hosts.ts';
import { connectGaps } from './connect-gaps.ts';
import { localize } from './localize.ts';

/** Below this many times the limit, probes or a large deployment may be the cause, and the finding is advice. */
const SOON_FACTOR = 3;

export const sessionChurn = defineRule({
  id: 'session-churn',
  area: 'clients',
  level: 'soon',
  title: localize((t) => t.sessionChurn.title),
  when: 'sessions opened and closed per minute exceed three times the limit; Advice if they exceed the limit',
  limit: 120,
  needs: { shortSessions, status },
  uses: { mntr },
  check({ shortSessions: { rate, hosts }, status: { members }, mntr: answers }, context) {
    const gaps = connectGaps(answers, rate !== null, context);
    if (rate === null) return { gaps };
    if (rate.perMinute < context.limit) return { gaps, ...measured(rate.perMinute, context.limit, '/min') };
    const finding: FindingDraft = {
      ...(hosts.length === 0 ? aboutEnsemble(members) : aboutClients(hosts)),
      level: rate.perMinute >= SOON_FACTOR * context.limit ? 'soon' : 'advice',
      value: Math.round(rate.perMinute),
      texts: localize((t) => t.sessionChurn.found({ ...rate, hosts })),
      ...closedConnections(members),
    };
    return { findings: [finding], gaps };
  },
});
