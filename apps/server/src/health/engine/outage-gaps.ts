import type { RuleResult } from './checks.ts';
import type { MissingData } from './collector.ts';
import { localizeCommon } from './localize.ts';

const WITHOUT_LEADER = ['unanswered', 'noLeader', 'noSession', 'noExpiries', 'measuring'];
/** Gaps that the next polls of a restarted member fill. */
const AFTER_RESTART = ['noExpiries', 'measuring'];

/** A gap, with the id of the finding or pending problem about the outage that causes it. */
export type ExplainedGap = MissingData & { readonly outage?: string };

/**
 * Returns a function that gives the same reason to all gaps that an outage explains.
 * @param returned names of the members that have just returned from an outage
 */
export function explainerOf(
  results: readonly RuleResult[],
  returned: readonly string[] = [],
): (gap: MissingData) => ExplainedGap {
  const outages = results.flatMap(({ rule, checks }) => (rule.isOutage ? checks : []));
  const lacksLeader = outages.some(({ id }) => id === 'no-leader');
  return (gap) => {
    const { code, about = '' } = gap;
    if (lacksLeader && WITHOUT_LEADER.includes(code))
      return { ...gap, code: 'outage', reason: localizeCommon((t) => t.outage), outage: 'no-leader' };
    if (returned.length > 0 && AFTER_RESTART.includes(code)) return { ...gap, isPending: true };
    const asked = gap.members ?? [];
    // A command that a stopped member has missed waits for its next turn, which can take a minute.
    const members = gap.wasOut ? asked.filter((name) => !returned.includes(name)) : asked;
    if (gap.wasOut && members.length === 0)
      return { ...gap, code: 'pending', reason: localizeCommon((t) => t.pending(about)), isPending: true };
    const causes = members.map((name) => outages.find(({ about }) => about === name));
    const [first] = causes;
    if (code !== 'unanswered' || first === undefined || causes.includes(undefined)) return gap;
    return { ...gap, reason: localizeCommon((t) => t.memberOut(members.join(', '))), outage: first.id };
  };
}
