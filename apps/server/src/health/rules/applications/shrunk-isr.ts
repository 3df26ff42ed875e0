import type { FailedCheck } from '@vivarium/applications';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { localize } from './localize.ts';
import { checkApplications } from './unit-checks.ts';

const ID = 'shrunk-isr';
/** A live broker may lag for this long even in a short run of `doctor`, ms. */
const LAG_MIN_MS = 60_000;

/** The shared rule for missing copies, under the id and at the level that Kafka's partitions have. */
export const shrunkIsr = defineRule({
  id: ID,
  area: 'applications',
  level: 'now',
  title: localize((t) => t.shrunkIsr),
  when: 'Kafka partition replicas have been out of sync for 5 min',
  needs: { applicationStates },
  check({ applicationStates: all }, context) {
    const pendingMsOf = (check: FailedCheck, { lives }: ApplicationState): number => {
      const isLag =
        'unit' in check && check.unit.copies.every(({ process }) => lives?.get(process) === 'live');
      return Math.max(isLag ? LAG_MIN_MS : 0, context.waitMs(check.pendingMs));
    };
    const amend = (finding: FindingDraft): FindingDraft => ({ ...finding, level: 'now' });
    return checkApplications(all, { id: ID, kind: 'copiesMissing', pendingMsOf, amend }, context);
  },
});
