import { windowAround } from '@vivarium/contract';
import { isOutageOf, outageState } from '@vivarium/timeline';
import { rateOf } from '../../../source/server-logs/recurrence.ts';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { maintenance, windowsFor } from '../../facts/maintenance.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { outages } from '../../facts/outages.ts';
import { serverLogs } from '../../facts/server-logs.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';
import { aboutLog, logRuleOutcome } from './logged.ts';

/** Kubernetes waits up to five minutes before it starts a container again. */
const RESOLVE_AFTER_MS = 600_000;

export const restarts = defineRule({
  id: 'restarts',
  area: 'quorum',
  level: 'soon',
  title: localize((t) => t.restarts.title),
  when: "a member's logged starts or observed outages per hour reach the limit and are still occurring outside a maintenance window",
  limit: 4,
  command: LAST_ERRORS,
  needs: { status, serverLogs },
  uses: { outages, maintenance },
  check(facts, context) {
    const { limit } = context;
    const recurrence = { least: limit, resolveAfterMs: RESOLVE_AFTER_MS };
    // Planned restarts count again once another one follows the window, so that a crash loop alerts at once.
    const isPlanned = (member: MemberState | null, latestMs: number): boolean =>
      member !== null &&
      windowAround(windowsFor(`restarts ${member.name}`, facts.maintenance), member, latestMs) !== undefined;
    const logged = (facts.serverLogs ?? []).flatMap(
      ({ path, member, trouble, lagMs = 0 }): FindingDraft[] => {
        const starts = trouble?.starts ?? [];
        const rate = rateOf(starts, context.nowMs - lagMs, recurrence);
        if (rate === null || isPlanned(member, starts.at(-1)!.at + lagMs)) return [];
        const texts = localize((t) => t.restarts.found(member?.name ?? path, path, rate));
        return [{ ...aboutLog(facts.status, path, member), value: rate.count, texts }];
      },
    );
    const observed = facts.status.members.flatMap((member): FindingDraft[] => {
      const stops = (facts.outages ?? [])
        .filter((each) => isOutageOf(each, member) && outageState(each) === 'down' && !each.wasOutAtStart)
        .map(({ start }) => ({ at: start.atMs, count: 1 }))
        // An earlier run may have had a clock that was ahead.
        .filter(({ at }) => at <= context.nowMs)
        .sort((a, b) => a.at - b.at);
      const rate = stops.length === 0 ? null : rateOf(stops, context.nowMs, recurrence);
      if (rate === null || logged.some(({ subject }) => subject.member === member.id)) return [];
      if (isPlanned(member, stops.at(-1)!.at)) return [];
      const texts = localize((t) => ({
        ...t.restarts.found(member.name, 'srvr', rate),
        evidence: t.restarts.observed(rate),
      }));
      return [{ ...aboutMember(member), value: rate.count, texts }];
    });
    return logRuleOutcome(facts, [...logged, ...observed]);
  },
});
