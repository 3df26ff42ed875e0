import type { RoleHolder } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { clientsBelow, countBelow, holderIn, latchLeader, type Recogniser } from './recogniser.ts';

type Role = 'broker' | 'coordinator' | 'historical' | 'middleManager' | 'overlord' | 'router';

/** Names of built-in roles from NodeRole.java. Extensions can add others. */
const ROLES: Readonly<Record<string, Role>> = {
  BROKER: 'broker',
  COORDINATOR: 'coordinator',
  HISTORICAL: 'historical',
  MIDDLE_MANAGER: 'middleManager',
  OVERLORD: 'overlord',
  ROUTER: 'router',
};

/**
 * Druid. ZkPathsConfig.java defines the paths below the configurable base `/druid`. Each server owns an ephemeral node
 * `internal-discovery/ROLE/HOST:PORT` (CuratorDruidNodeAnnouncer.java). Coordinators and overlords elect their leaders at
 * `_COORDINATOR` and `_OVERLORD` (DiscoveryModule.java), where each participant's data are its URL.
 */
export const druid: Recogniser<'druid', Role | 'server'> = {
  parts: [
    'announcements',
    'coordinator',
    'discovery',
    'indexer',
    'internal-discovery',
    'loadQueue',
    'overlord',
    'properties',
    'segments',
    'servedSegments',
  ],
  async recognise(root, names, tree) {
    if (!names.has('internal-discovery')) return null;
    const discovery = joinPath(root, 'internal-discovery');
    const roles = await tree.names(discovery);
    const paths = typeof roles === 'string' ? [] : roles.map((role) => joinPath(discovery, role));
    const [counts, clients, coordinator, overlord] = await Promise.all([
      Promise.all(paths.map((path) => countBelow(tree, path))),
      Promise.all(paths.map((path, at) => clientsBelow(tree, path, ROLES[roles[at] as string] ?? 'server'))),
      leaderAt(tree, joinPath(root, 'coordinator/_COORDINATOR')),
      leaderAt(tree, joinPath(root, 'overlord/_OVERLORD')),
    ]);
    const isCounted = roles !== 'unknown' && !counts.includes(null);
    return {
      certainty: names.has('coordinator') || names.has('overlord') ? 'certain' : 'probable',
      facts: {
        kind: 'druid',
        servers: isCounted ? counts.reduce<number>((sum, count) => sum + (count ?? 0), 0) : null,
        coordinator,
        overlord,
      },
      clients: clients.flat(),
    };
  },
};

async function leaderAt(tree: TreeSample, path: string): Promise<RoleHolder> {
  const leader = await latchLeader(tree, path);
  if (leader === null) return { is: 'vacant' };
  const node = leader === 'unknown' ? leader : await tree.node(leader);
  return holderIn(node, (url) =>
    Buffer.from(url)
      .toString('utf8')
      .replace(/^https?:\/\//, ''),
  );
}
