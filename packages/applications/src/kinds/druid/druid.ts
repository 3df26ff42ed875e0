import { createLocalizer } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import type { Application } from '../../application.ts';
import type { Backlog, Leadership, Model, OwnProblem } from '../../model/model.ts';
import { childrenOf, namesBelow, processAt, textIn } from '../../model/reading.ts';
import { electionAt } from '../../model/recipes.ts';
import type { TreeSample } from '../../model/tree-sample.ts';
import { en } from './en.ts';
import { zh } from './zh.ts';
import { type DruidZnode, ZNODES } from './znodes.ts';

const localize = createLocalizer({ en, zh });

/** The built-in roles of NodeRole.java. Any other, such as a task's peon, is a `server`. */
const ROLES: ReadonlyMap<string, string> = new Map([
  ['BROKER', 'broker'],
  ['COORDINATOR', 'coordinator'],
  ['HISTORICAL', 'historical'],
  ['MIDDLE_MANAGER', 'middleManager'],
  ['OVERLORD', 'overlord'],
  ['ROUTER', 'router'],
]);

const LOAD_QUEUE_LIMIT = 1_000;

/** Druid. ZkPathsConfig.java defines the paths below the configurable base `/druid`. Its lasting state is in SQL. */
export const druid = {
  kind: 'druid',
  name: 'Druid',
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
  async recognise(_, names) {
    if (!names.has('internal-discovery')) return null;
    return names.has('coordinator') || names.has('overlord') ? 'certain' : 'probable';
  },
  read,
  znodes: ZNODES,
  texts: { en: en.texts, zh: zh.texts },
} satisfies Application<DruidZnode>;

/** Each server owns an ephemeral znode `internal-discovery/ROLE/HOST:PORT` (CuratorDruidNodeAnnouncer.java). */
async function read(root: string, tree: TreeSample): Promise<Model> {
  const discovery = joinPath(root, 'internal-discovery');
  const [folders, coordinator, overlord, queues] = await Promise.all([
    namesBelow(tree, discovery),
    leaderAt(tree, joinPath(root, 'coordinator/_COORDINATOR'), 'coordinator'),
    leaderAt(tree, joinPath(root, 'overlord/_OVERLORD'), 'overlord'),
    childrenOf(tree, joinPath(root, 'loadQueue')),
  ]);
  const byRole = await Promise.all(
    (folders ?? []).map(async (folder) => {
      const servers = await childrenOf(tree, `${discovery}/${folder}`);
      return servers?.map((server) => processAt(server, ROLES.get(folder) ?? 'server', server.name)) ?? null;
    }),
  );
  const processes = folders === null || byRole.includes(null) ? null : byRole.flatMap((each) => each ?? []);
  const missing = (['broker', 'historical'] as const).filter(
    (role) => processes?.length && !processes.some((each) => each.role === role),
  );
  return {
    facts: {
      kind: 'druid',
      servers: processes?.length ?? null,
      coordinator: coordinator.holder,
      overlord: overlord.holder,
    },
    processes,
    leaders: [coordinator, overlord],
    // Only releases that load segments through ZooKeeper have these queues. Those of former servers stay behind.
    backlogs: (queues ?? [])
      .filter((queue) => processes?.some(({ name }) => name === queue.name))
      .map(({ name, path, node }): Backlog => {
        const waiting = node === 'unknown' ? null : node.childCount;
        return { name: `loadQueue/${name}`, path, waiting, oldestMs: null, limit: LOAD_QUEUE_LIMIT };
      }),
    problems: missing.map(
      (role): OwnProblem => ({
        key: `no-${role}`,
        level: 'now',
        path: discovery,
        texts: localize((t) => t.none[role]),
      }),
    ),
  };
}

/** Reads a Curator latch, in which each participant's data are its URL (DiscoveryModule.java). */
function leaderAt(tree: TreeSample, path: string, role: string): Promise<Leadership> {
  return electionAt(tree, path, role, (own) => /^https?:\/\/(\S+)$/.exec(textIn(own) ?? '')?.[1] ?? null);
}
