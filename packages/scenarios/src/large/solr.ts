import type { DemoActor } from '../demo/program.ts';
import { LargeTree, type TreeNode } from './large-tree.ts';
import { numbered, numbers } from './numbered.ts';
import { serviceClient } from './service-client.ts';

const ROOT = '/solr';
const NODES = numbers(6, 1).map((n) => `solr-${n}.example:8983_solr`);
const SHARDS = ['shard1', 'shard2', 'shard3', 'shard4'];
/** Names of the Solr collections. Each has four shards and 17 persistent znodes. */
const COLLECTIONS = ['products', ...numbers(205, 1).map((n) => `shop-${n}`)];
/** A collection with so many replicas that its state nearly reaches ZooKeeper's limit for one node. */
const LARGE = { collection: 'products', replicas: 4_150 };
const CONFIGS = ['_default', 'products', 'shop'];
const CONFIG_FILES = 120;
const ELECTION_ID = '72057594037927936';

/**
 * Simulates SolrCloud with 6 nodes and 206 collections. Paths as in solrj's ZkStateReader.java and in
 * ZkController.java.
 */
export function largeSolr(): DemoActor {
  const tree = new LargeTree(ROOT, nodes);
  const roles = NODES.map((node, at) => {
    const id = `${ELECTION_ID}-${node}-${numbered('n_', at)}`;
    const leads = COLLECTIONS.slice(1).filter((_, n) => n % NODES.length === at);
    const actor = serviceClient(tree, {
      owns: [
        [`/live_nodes/${node}`, ''],
        [`/overseer_elect/election/${id}`, ''],
        ...leads.map((name): TreeNode => [leaderPath(name), replicaData(name, at)]),
      ],
      role: ['/overseer_elect/leader', JSON.stringify({ id })],
      everyMs: 8_000,
      // Simulate the recovery of a replica: rewrite the state of its collection.
      write(transaction, root, count) {
        const name = leads[count % leads.length] as string;
        transaction.setData(`${root}/collections/${name}/state.json`, stateData(name, SHARDS.length));
      },
    });
    return { id: `solr-${at + 1}`, actor, livesMs: 7_200_000, awayMs: 60_000, end: 'either' as const };
  });
  return { name: 'solr', roots: [ROOT], isSimulated: true, isLarge: true, roles };
}

function* nodes(): Iterable<TreeNode> {
  yield ['/aliases.json', '{}'];
  yield ['/clusterprops.json', '{}'];
  yield ['/security.json', '{}'];
  yield ['/live_nodes', ''];
  for (const path of ['', '/queue', '/queue-work', '/collection-map-completed', '/collection-queue-work'])
    yield [`/overseer${path}`, ''];
  yield ['/overseer_elect', ''];
  yield ['/overseer_elect/election', ''];
  yield ['/configs', ''];
  for (const config of CONFIGS) {
    yield [`/configs/${config}`, ''];
    for (const n of numbers(CONFIG_FILES)) yield [`/configs/${config}/stopwords_${n}.txt`, 'a\nan\nthe\n'];
  }
  yield ['/collections', ''];
  for (const name of COLLECTIONS) {
    const path = `/collections/${name}`;
    yield [path, JSON.stringify({ configName: name === LARGE.collection ? 'products' : 'shop' })];
    const replicas = name === LARGE.collection ? LARGE.replicas : SHARDS.length;
    yield [`${path}/state.json`, stateData(name, replicas)];
    for (const part of ['leaders', 'leader_elect', 'terms']) {
      yield [`${path}/${part}`, ''];
      for (const shard of SHARDS)
        yield [`${path}/${part}/${shard}`, part === 'terms' ? '{"core_node1":1}' : ''];
    }
  }
}

/** Path of the leader of a collection's first shard. */
function leaderPath(collection: string): string {
  return `/collections/${collection}/leaders/${SHARDS[0]}/leader`;
}

function replicaData(collection: string, n: number): string {
  const node = NODES[n % NODES.length] as string;
  return JSON.stringify({
    core: `${collection}_${SHARDS[n % SHARDS.length]}_replica_n${n}`,
    node_name: node,
    base_url: `http://${node.replace('_', '/')}`,
    state: 'active',
    type: 'NRT',
    force_set_state: 'false',
  });
}

function stateData(collection: string, replicas: number): string {
  const shards = SHARDS.map((shard, at) => {
    const own = numbers(replicas).filter((n) => n % SHARDS.length === at);
    const entries = own.map((n) => `"core_node${n}":${replicaData(collection, n)}`);
    return `"${shard}":{"range":null,"state":"active","replicas":{${entries.join(',')}}}`;
  });
  return `{"${collection}":{"router":{"name":"compositeId"},"shards":{${shards.join(',')}}}}`;
}
