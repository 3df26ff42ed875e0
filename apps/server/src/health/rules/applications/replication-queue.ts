import { backlogCheck, type FailedCheck } from '@vivarium/applications';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { defineRule } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { localize } from './localize.ts';
import { checkApplications } from './unit-checks.ts';

const ID = 'replication-queue';

/** The shared rule for backlogs, under the id and the limit that ClickHouse's queues have. */
export const replicationQueue = defineRule({
  id: ID,
  area: 'applications',
  level: 'now',
  title: localize((t) => t.replicationQueue),
  when: 'a ClickHouse replica’s lag in entries reaches the limit, or stays at 100 or more for 5 min without shrinking, or its queue is stuck',
  limit: 1_000,
  needs: { applicationStates },
  check({ applicationStates: all }, context) {
    const failedIn = (state: ApplicationState): FailedCheck[] => failedQueues(state, context.limit);
    return checkApplications(all, { id: ID, kind: 'backlog', failedIn }, context);
  },
});

export function failedQueues(
  { model, failedChecks, readAtMs }: ApplicationState,
  limit: number,
): FailedCheck[] {
  const byPath = new Map(
    failedChecks.flatMap((each) => (each.kind === 'backlog' ? [[each.backlog, each]] : [])),
  );
  return (model.backlogs ?? []).flatMap((backlog): FailedCheck[] => {
    const check = byPath.get(backlog);
    if (backlog.cells?.replica === undefined) return check === undefined ? [] : [check];
    // The rule's limit replaces the application's.
    if ((backlog.waiting ?? 0) < limit) return check === undefined || check.reason === 'long' ? [] : [check];
    return [{ ...backlogCheck(backlog, check?.reason ?? 'long', readAtMs), pendingMs: 0 }];
  });
}
