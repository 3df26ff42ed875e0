import { isWithin, parentOf } from '@vivarium/jute';
import { defineRule } from '../../engine/rule.ts';
import { applicationStates } from '../../facts/applications.ts';
import { BACKGROUND_OFF } from '../../facts/indexed.ts';
import { treeWalk } from '../../facts/tree-walk.ts';
import { say } from './say.ts';

const NAMED_MAX = 10;

export const unreadTree = defineRule({
  id: 'unread-tree',
  level: 'advice',
  title: say((t) => t.unreadTree.title),
  when: 'never; it names the subtrees that ACLs hide, and withholds "Healthy" while an application could be there',
  needs: {},
  uses: { treeWalk, applicationStates },
  check({ treeWalk: walk, applicationStates: states = [] }, { gapsOf }) {
    if (walk === undefined) {
      const withholdsVerdict = gapsOf(treeWalk) !== BACKGROUND_OFF.gaps;
      return { gaps: gapsOf(treeWalk).map((gap) => ({ ...gap, withholdsVerdict })) };
    }
    const paths = walk.refused.filter((path) => !isWithin(path, '/zookeeper'));
    if (paths.length === 0) return {};
    // The checks of a recognised application know whether they need its protected znodes.
    const isForeign = (path: string): boolean =>
      parentOf(path) === '/' || !states.some(({ root }) => isWithin(parentOf(path), root));
    const reason = say((t) =>
      t.unreadTree.denied(paths.slice(0, NAMED_MAX).join(', '), paths.length - NAMED_MAX),
    );
    return { gaps: [{ reason, withholdsVerdict: paths.some(isForeign) }] };
  },
});
