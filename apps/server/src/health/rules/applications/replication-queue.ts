import { backlogSign, type Symptom } from '@vivarium/applications';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { say } from './say.ts';
import { checkSymptoms } from './unit-checks.ts';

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
    const symptomsOf = ({ model, symptoms, readAtMs }: ApplicationState): Symptom[] => {
      const known = new Map(
        symptoms.flatMap((each) => (each.kind === 'backlog' ? [[each.backlog, each]] : [])),
      );
      return (model.backlogs ?? []).flatMap((backlog): Symptom[] => {
        const symptom = known.get(backlog);
        if (backlog.cells?.replica === undefined) return symptom === undefined ? [] : [symptom];
        // The rule's limit replaces the application's.
        if ((backlog.waiting ?? 0) < context.limit)
          return symptom === undefined || symptom.reason === 'long' ? [] : [symptom];
        return [{ ...backlogSign(backlog, symptom?.reason ?? 'long'), holdMs: 0, sinceMs: readAtMs }];
      });
    };
    const amend = (found: FindingDraft, _: ApplicationState, symptoms: readonly Symptom[]): FindingDraft => {
      const backlogs = symptoms.flatMap((each) => (each.kind === 'backlog' ? each : []));
      const [worst] = backlogs
        .filter(({ backlog }) => backlog.cells?.replica !== undefined)
        .sort((a, b) => (b.backlog.waiting ?? 0) - (a.backlog.waiting ?? 0));
      if (worst === undefined) return found;
      const { path, waiting, cells } = worst.backlog;
      const [table, replica] = [String(cells?.table), String(cells?.replica)];
      const facts = { path, table, replica, entries: waiting ?? 0, perSecond: worst.perSecond };
      return { ...found, item: (sinceMs) => ({ code: 'replicationQueue', ...facts, sinceMs }) };
    };
    return checkSymptoms(all, { id: ID, kind: 'backlog', symptomsOf, amend }, context);
  },
});
