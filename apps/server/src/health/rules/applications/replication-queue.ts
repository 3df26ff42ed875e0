import { backlogSign, reportsOf, type Symptom } from '@vivarium/applications';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { ruleOf } from '../../../features/applications/views/problems.ts';
import { defineRule, type Found } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { say } from './say.ts';
import { checkSymptoms, foundOf } from './shared-rules.ts';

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
        return [
          {
            ...backlogSign(backlog, symptom?.reason ?? 'long'),
            holdMs: 0,
            sinceMs: symptom?.sinceMs ?? readAtMs,
          },
        ];
      });
    };
    const report = (state: ApplicationState, lasting: readonly Symptom[]): Found[] => {
      const backlogs = lasting.flatMap((each) => (each.kind === 'backlog' ? each : []));
      const [worst] = backlogs
        .filter(({ backlog }) => backlog.cells?.replica !== undefined)
        .sort((a, b) => (b.backlog.waiting ?? 0) - (a.backlog.waiting ?? 0));
      return reportsOf(state, lasting, context.nowMs).map((each): Found => {
        if (worst === undefined) return foundOf(state, each);
        const { path, waiting, cells } = worst.backlog;
        const [table, replica] = [String(cells?.table), String(cells?.replica)];
        const facts = { path, table, replica, entries: waiting ?? 0, perSecond: worst.perSecond };
        return {
          ...foundOf(state, each),
          item: (sinceMs) => ({ code: 'replicationQueue', ...facts, sinceMs }),
        };
      });
    };
    return checkSymptoms(
      { states: all.filter((state) => ruleOf(state, 'backlog') === ID), symptomsOf, report },
      context,
    );
  },
});
