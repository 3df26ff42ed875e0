import { isWithin, Perms, parentOf } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { isDemoOn } from '../../facts/demo.ts';
import { type ScannedNode, treeWalk } from '../../facts/tree-walk.ts';
import { shellLine } from '../shell-line.ts';
import { localize } from './localize.ts';

const SHOWN_MAX = 5;
/** The rule runs every second, but a walk lasts for minutes. */
const foundByWalk = new WeakMap<readonly ScannedNode[], FindingDraft[]>();

export const openAcls = defineRule({
  id: 'open-acls',
  level: 'advice',
  title: localize((t) => t.openAcls.title),
  when: '`world:anyone` has more than the right to read, unless the demo runs; one finding for each of the five largest such subtrees',
  needs: { treeWalk, isDemoOn },
  check({ treeWalk: { nodes }, isDemoOn }) {
    // The demo's clients do not log in, so following the advice would stop them.
    if (isDemoOn) return { isUnused: true };
    const findings = foundByWalk.get(nodes) ?? findOpen(nodes);
    foundByWalk.set(nodes, findings);
    return { findings, summary: localize((t) => t.checked(nodes.length)) };
  },
});

function findOpen(nodes: readonly ScannedNode[]): FindingDraft[] {
  const topOf = new Map<string, string>();
  const sizes = new Map<string, number>();
  for (const { path, acl } of nodes) {
    const isOpen = acl?.some(
      ({ scheme, id, perms }) => scheme === 'world' && id === 'anyone' && perms & ~Perms.read,
    );
    // ZooKeeper's own znodes are open in every ensemble, and the canary's are Vivarium's.
    if (!isOpen || isWithin(path, '/zookeeper') || isWithin(path, parentOf(CANARY_PATH))) continue;
    const top = topOf.get(parentOf(path)) ?? path;
    topOf.set(path, top);
    sizes.set(top, (sizes.get(top) ?? 0) + 1);
  }
  return [...sizes]
    .sort(([a, m], [b, n]) => n - m || (a < b ? -1 : 1))
    .slice(0, SHOWN_MAX)
    .map(
      ([path, n]): FindingDraft => ({
        ...aboutZnode(path),
        value: n,
        texts: localize((t) => t.openAcls.found({ path, n, open: topOf.size, walked: nodes.length })),
        ...shellLine('getAcl', path),
      }),
    );
}
