import { backlogCheck, type FailedCheck } from '@vivarium/applications';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { say } from './say.ts';
import { checkApplications } from './unit-checks.ts';

const ID = 'replication-queue';

/** The shared rule for backlogs, under the id, the limit and the stream's message that ClickHouse's queues have. */
export const replicationQueue = defineRule({
  id: ID,
  level: 'now',
  title: say((t) => t.replicationQueue),
  when: 'a ClickHouse replica is as many entries behind as the limit, or 100 that do not shrink for 5 min, or its queue is stuck',
  limit: 1_000,
  needs: { applicationStates },
  check({ applicationStates: all }, context) {
    const failedIn = ({ model, failedChecks, readAtMs }: ApplicationState): FailedCheck[] => {
      const known = new Map(
        failedChecks.flatMap((each) => (each.kind === 'backlog' ? [[each.backlog, each]] : [])),
      );
      return (model.backlogs ?? []).flatMap((backlog): FailedCheck[] => {
        const check = known.get(backlog);
        if (backlog.cells?.replica === undefined) return check === undefined ? [] : [check];
        // The rule's limit replaces the application's.
        if ((backlog.waiting ?? 0) < context.limit)
          return check === undefined || check.reason === 'long' ? [] : [check];
        return [{ ...backlogCheck(backlog, check?.reason ?? 'long', readAtMs), holdMs: 0 }];
      });
    };
    const amend = (
      found: FindingDraft,
      _: ApplicationState,
      checks: readonly FailedCheck[],
    ): FindingDraft => {
      const backlogs = checks.flatMap((each) => (each.kind === 'backlog' ? each : []));
      const [worst] = backlogs
        .filter(({ backlog }) => backlog.cells?.replica !== undefined)
        .sort((a, b) => (b.backlog.waiting ?? 0) - (a.backlog.waiting ?? 0));
      if (worst === undefined) return found;
      const { path, waiting, cells } = worst.backlog;
      const [table, replica] = [String(cells?.table), String(cells?.replica)];
      const facts = { path, table, replica, entries: waiting ?? 0, perSecond: worst.perSecond };
      return { ...found, item: (sinceMs) => ({ code: 'replicationQueue', ...facts, sinceMs }) };
    };
    return checkApplications(all, { id: ID, kind: 'backlog', failedIn, amend }, context);
  },
});
