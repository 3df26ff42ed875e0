import { joinPath } from '@vivarium/jute';
import type { Application, ApplicationMessages } from '../../application.ts';
import { recogniseFamily } from '../../model/recipe-shape.ts';
import { groupAt } from '../../model/recipes.ts';

type Znode = 'root' | 'member';

/** Minimum size of a group. Two ephemeral siblings are too weak a sign of group membership. */
const MEMBERS_MIN = 3;

const en: ApplicationMessages<Znode> = {
  process: ['group member', 'group members'],
  roles: { member: { noun: 'member', label: 'group member', impact: 'It will leave the group.' } },
  advice: {},
  znodes: {
    root: () => ({
      is: 'a group in which each member holds an ephemeral child znode.',
      ifDeleted: 'All members appear to have left even though they are still running.',
    }),
    member: ({ member }) => ({
      is: `the marker showing that ${member} is running.`,
      ifDeleted: `${member} appears to have left the group even though it is still running.`,
    }),
  },
};

const zh: ApplicationMessages<Znode> = {
  process: ['组成员'],
  roles: { member: { noun: '成员', label: '组成员', impact: '它会离开该组。' } },
  advice: {},
  znodes: {
    root: () => ({
      is: '一个组，每个成员各持有一个临时子节点。',
      ifDeleted: '所有成员仍在运行，但会被视为已离开。',
    }),
    member: ({ member }) => ({
      is: `表示 ${member} 正在运行。`,
      ifDeleted: `${member} 仍在运行，但会被视为已离开该组。`,
    }),
  },
};

/**
 * Group membership: a znode whose children are ephemeral znodes of different sessions. Sequential children do not
 * count, because they indicate a lock, election or queue, which the page Recipes shows.
 */
export const group = {
  kind: 'group',
  name: { en: 'Group membership', zh: '组成员管理' },
  parts: [],
  isGeneral: true,
  async recognise(root, names, tree) {
    if (root === '/' || names.size < MEMBERS_MIN) return null;
    const first = [...names].slice(0, MEMBERS_MIN);
    // Spend reads only on children that would form a group if they were ephemeral.
    const ephemeral = new Map(first.map((name) => [name, true]));
    const found = recogniseFamily({ path: root, names: first, ephemeral });
    if (!found?.evidence.includes('namedEphemerals')) return null;
    const nodes = await Promise.all(first.map((name) => tree.node(joinPath(root, name))));
    const sessions = nodes.map((node) => (typeof node === 'string' ? null : node.session));
    return sessions.includes(null) || new Set(sessions).size < MEMBERS_MIN ? null : 'certain';
  },
  async remains(root, [name], tree) {
    // Members come and go, so only a persistent child shows that the znode has another use.
    const node = name === undefined ? 'unknown' : await tree.node(joinPath(root, name));
    return typeof node === 'string' || node.session !== null;
  },
  async read(root, tree) {
    const members = await groupAt(tree, root, 'member');
    return {
      facts: { kind: 'group', members: members?.length ?? null },
      processes: members,
      // Only its owner knows whether the group may be empty, and can declare that in vivarium.yaml.
      isAtRest: true,
    };
  },
  znodes: { root: { path: '', risk: 'harmful' }, member: { path: ':member', risk: 'harmful' } },
  texts: { en, zh },
} satisfies Application<Znode>;
