import type { Exercises } from '../driver.ts';
import { ask, demand } from '../site.ts';

interface Cluster {
  readonly nodes: readonly [string, string];
  start(node: string): void;
  kill(node: string): Promise<void>;
}

export function solrExercises({ nodes, start, kill }: Cluster): Exercises {
  const [first, second] = nodes;
  const urlOf = (node: string, action: string) => `http://${node}/solr/admin/collections?action=${action}`;
  const admin = (action: string) => demand(urlOf(first, action));
  const create = (name: string, node: string) =>
    admin(`CREATE&name=${name}&numShards=1&collection.configName=books&createNodeSet=${node}_solr`);
  return {
    async complaint() {
      const status =
        (await ask(urlOf(first, 'CLUSTERSTATUS'))) ?? (await ask(urlOf(second, 'CLUSTERSTATUS')));
      if (status === null) return 'no node answers';
      const worst = ['RED', 'ORANGE', 'YELLOW', 'GREEN'].find((health) => status.includes(`"${health}"`));
      // After a node is killed, `health` can stay GREEN while the same answer lists its replicas as down.
      const down = status.match(/"state":\s*"down"/g)?.length ?? 0;
      return worst === 'GREEN' && down === 0 ? null : `${down} replicas down, health ${worst}`;
    },
    routines: {
      'a collection is created': () => create('films', first),
      'a replica is added': () => admin(`ADDREPLICA&collection=films&shard=shard1&node=${second}_solr`),
      'a collection is reloaded': () => admin('RELOAD&name=books'),
      'a shard is split': () => admin('SPLITSHARD&collection=films&shard=shard1'),
      'a collection is deleted': () => admin('DELETE&name=films'),
    },
    faults: {
      'the only node of a shard is killed': {
        async cause() {
          await create('logs', second);
          await kill(second);
          return { rule: 'application-unit-down', names: ['logs', second] };
        },
        repair: async () => start(second),
      },
      'all nodes are killed': {
        async cause() {
          await admin('DELETE&name=logs');
          await Promise.all(nodes.map(kill));
          return { rule: 'application-gone', names: nodes };
        },
        repair: async () => nodes.forEach(start),
      },
    },
  };
}
