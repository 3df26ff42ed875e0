import { localizeCommon } from '../../engine/localize.ts';
import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { isServing, statusWithCounters, unansweredGaps } from '../../facts/status.ts';
import { writeRate } from '../../facts/write-rate.ts';
import { localize } from './localize.ts';

/** Tolerated lag in seconds of writes. Members are polled at different times, so a healthy one seems to lag too. */
const POLL_SKEW_S = 10;

export const lag = defineRule({
  id: 'lag',
  area: 'latency',
  level: 'now',
  title: localize((t) => t.lag.title),
  when: 'a member is behind by more transactions than the limit and by more than 10 s of writes',
  limit: 500,
  hasSpikes: true,
  pendingMs: 30_000,
  command: 'iostat -x 1 5',
  needs: { status: statusWithCounters },
  uses: { writeRate },
  check({ status: { members, standing }, writeRate: writesPerSecond = 0 }, { limit }) {
    if (members.length < 2) return { isUnused: true };
    if (standing.verdict.kind !== 'led')
      return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
    const tolerated = Math.max(limit, POLL_SKEW_S * writesPerSecond);
    const findings = members.filter(isServing).flatMap((member): FindingDraft[] => {
      const { name, lagTxns: txns } = member;
      if (txns === null || txns <= tolerated) return [];
      return [
        {
          ...aboutMember(member),
          value: txns,
          texts: localize((t) => t.lag.found(name, txns, tolerated)),
        },
      ];
    });
    return {
      findings,
      ...measured(Math.max(0, ...members.filter(isServing).map(({ lagTxns }) => lagTxns ?? 0)), tolerated, {
        en: ' transactions',
        zh: ' 条事务',
      }),
      gaps: unansweredGaps(
        'srvr',
        members.filter((each) => !isServing(each)),
      ),
    };
  },
});
