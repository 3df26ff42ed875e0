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
  check({ treeWalk: walk, applicationStates: states }, { gapsOf }) {
    if (walk === undefined || states === undefined) {
      const gaps = gapsOf(walk === undefined ? treeWalk : applicationStates);
      const withholdsVerdict = gaps !== BACKGROUND_OFF.gaps;
      return { gaps: gaps.map((gap) => ({ ...gap, withholdsVerdict })) };
    }
    const paths = walk.refused.filter((path) => !isWithin(path, '/zookeeper'));
    if (paths.length === 0) return {};
    // The checks of a recognised application know whether they need its protected znodes.
    const isForeign = (path: string): boolean =>
      !states.some(({ root }) => root !== '/' && isWithin(parentOf(path), root));
    const reason = say((t) =>
      t.unreadTree.denied(paths.slice(0, NAMED_MAX).join(', '), paths.length - NAMED_MAX),
    );
    return { gaps: [{ reason, withholdsVerdict: paths.some(isForeign) }] };
  },
});
