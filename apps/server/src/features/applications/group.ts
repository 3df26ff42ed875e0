import { joinPath } from '@vivarium/jute';
import { lineName } from '../../tree/line-name.ts';
import { clientsBelow, type Recogniser } from './recogniser.ts';

/** Minimum size of a group. Two ephemeral siblings are too weak a sign of group membership. */
const MEMBERS_MIN = 3;

/**
 * Recognises group membership: a node whose children are ephemeral nodes of different sessions. Sequential children do
 * not count, because they indicate a lock, election or queue, which have their own pages. This recogniser runs last, on
 * nodes where no other recogniser found known software.
 */
export const group: Recogniser<'group', 'member'> = {
  parts: [],
  async recognise(root, names, tree) {
    if (root === '/' || names.size < MEMBERS_MIN) return null;
    const first = [...names].slice(0, MEMBERS_MIN);
    if (first.some((name) => lineName(name) !== null)) return null;
    const nodes = await Promise.all(first.map((name) => tree.node(joinPath(root, name))));
    const sessions = nodes.map((node) => (typeof node === 'string' ? null : node.session));
    if (sessions.includes(null) || new Set(sessions).size < MEMBERS_MIN) return null;
    return {
      certainty: 'certain',
      facts: { kind: 'group', members: names.size },
      clients: await clientsBelow(tree, root, 'member'),
    };
  },
};
