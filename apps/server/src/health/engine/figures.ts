import type { HealthFigures } from '@vivarium/contract';
import { openSubtreesOf } from '../facts/open-subtrees.ts';
import { treeWalk } from '../facts/tree-walk.ts';
import { znodeCount } from '../facts/znode-count.ts';
import type { FactLookup } from './rule-run.ts';

/** Returns the figures that the page cannot get from the members' status. */
export function figuresOf(latest: FactLookup): HealthFigures {
  const walk = latest(treeWalk).value;
  const znodesDayAgo = latest(znodeCount).value?.dayAgo ?? null;
  if (!walk?.hasAcls) return { openZnodes: null, znodesDayAgo };
  const isLowerBound = !walk.isWhole || walk.refused.length > 0;
  return {
    openZnodes: { count: openSubtreesOf(walk).total, isLowerBound, readAtMs: walk.atMs },
    znodesDayAgo,
  };
}
