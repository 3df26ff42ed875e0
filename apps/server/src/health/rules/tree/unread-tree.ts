import { isSecret } from '@vivarium/applications';
import { isWithin } from '@vivarium/jute';
import { defineRule } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { treeWalk } from '../../facts/tree-walk.ts';
import { localize } from './localize.ts';

const NAMED_MAX = 10;
/** Gaps that somebody has chosen, and that are no fault. */
const INTENDED = ['backgroundOff', 'private'];

export const unreadTree = defineRule({
  id: 'unread-tree',
  area: 'data',
  level: 'advice',
  title: localize((t) => t.unreadTree.title),
  when: 'never; it only lists the subtrees that ACLs hide',
  needs: {},
  uses: { treeWalk, applicationStates },
  check({ treeWalk: walk, applicationStates: states }, { gapsOf }) {
    if (walk === undefined || states === undefined) {
      const missingData = gapsOf(walk === undefined ? treeWalk : applicationStates);
      return { gaps: missingData.map((gap) => ({ ...gap, withholdsVerdict: !INTENDED.includes(gap.code) })) };
    }
    const paths = walk.refused.filter((path) => !isWithin(path, '/zookeeper'));
    if (paths.length === 0) return {};
    const reason = localize((t) =>
      t.unreadTree.denied(paths.slice(0, NAMED_MAX).join(', '), paths.length - NAMED_MAX),
    );
    // A secured application protects its secrets, and no check needs them.
    return { gaps: [{ code: paths.every(isSecret) ? 'secret' : 'private', reason }] };
  },
});
