import { reportsOf, type Symptom } from '@vivarium/applications';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { ruleOf } from '../../../features/applications/views/problems.ts';
import { defineRule, type Found } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { say } from './say.ts';
import { checkSymptoms, foundOf } from './shared-rules.ts';

const ID = 'shrunk-isr';
/** A live broker may lag for this long even in a short run of `doctor`, ms. */
const LAG_MIN_MS = 60_000;
const TOPICS_NAMED = 3;

/** The shared rule for missing copies, under the id and with the stream's message that Kafka's partitions have. */
export const shrunkIsr = defineRule({
  id: ID,
  level: 'now',
  title: say((t) => t.shrunkIsr),
  when: 'replicas of Kafka partitions are out of sync for 5 min',
  needs: { applicationStates },
  check({ applicationStates: all }, context) {
    const holdMsOf = (symptom: Symptom, { lives }: ApplicationState): number => {
      const isLag =
        'unit' in symptom && symptom.unit.copies.every(({ process }) => lives?.get(process) === 'live');
      return Math.max(isLag ? LAG_MIN_MS : 0, context.waitMs(symptom.holdMs));
    };
    const report = (state: ApplicationState, lasting: readonly Symptom[]): Found[] => {
      const names = new Set(lasting.flatMap((each) => ('unit' in each ? each.unit.name : [])));
      const facts = {
        root: state.root,
        partitions: lasting.length,
        topics: [...names].slice(0, TOPICS_NAMED),
      };
      return reportsOf(state, lasting, context.nowMs).map((each) => ({
        ...foundOf(state, { ...each, level: 'now' }),
        item: (sinceMs) => ({ code: 'shrunkIsr', ...facts, sinceMs }),
      }));
    };
    const states = all.filter((state) => ruleOf(state, 'copiesMissing') === ID);
    const symptomsOf = ({ symptoms }: ApplicationState) =>
      symptoms.filter(({ kind }) => kind === 'copiesMissing');
    return checkSymptoms({ states, symptomsOf, holdMsOf, report }, context);
  },
});
