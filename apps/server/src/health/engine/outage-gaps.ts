import { isFiring, type RuleResult } from './checks.ts';
import type { MissingData } from './collector.ts';
import { localizeCommon } from './localize.ts';

const WITHOUT_LEADER = ['unanswered', 'noLeader', 'noSession', 'noExpiries', 'measuring'];

/** Returns a function that gives the same reason to all gaps that a reported outage explains. */
export function explainerOf(results: readonly RuleResult[]): (gap: MissingData) => MissingData {
  const outages = results.flatMap(({ rule, checks }) => (rule.isOutage ? checks.filter(isFiring) : []));
  const lacksLeader = outages.some(({ id }) => id === 'no-leader');
  const isOut = (name: string): boolean => outages.some(({ about }) => about === name);
  return (gap) => {
    const { code, members = [] } = gap;
    if (lacksLeader && WITHOUT_LEADER.includes(code))
      return { ...gap, code: 'outage', reason: localizeCommon((t) => t.outage) };
    if (code !== 'unanswered' || members.length === 0 || !members.every(isOut)) return gap;
    return { ...gap, reason: localizeCommon((t) => t.memberOut(members.join(', '))) };
  };
}
