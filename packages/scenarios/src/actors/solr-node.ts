import type { Role } from '../demo/program.ts';
import { LargeTree, type TreeNode } from '../large/large-tree.ts';
import { numbered, numbers } from '../large/numbered.ts';
import { serviceClient } from '../large/service-client.ts';

const ELECTION_ID = '72057594037927936';

export interface SolrCollection {
  readonly name: string;
  readonly config: string;
  /** For each shard, the node of each of its replicas. Nodes are numbered from 1. */
  readonly shards: readonly (readonly number[])[];
}

export interface SolrLayout {
  readonly root: string;
  readonly nodes: number;
  readonly collections: readonly SolrCollection[];
  /** Number of files in each configset. */
  readonly configFiles: number;
  /** Average time between two writes of a node, ms. */
  readonly everyMs: number;
}

const nodeName = (node: number): string => `solr-${node}.example:8983_solr`;

function shardsOf({ name, shards }: SolrCollection) {
  return shards.map((nodes, at) => {
    const shard = `shard${at + 1}`;
    const replicas = nodes.map((node, index) => {
      const n = index * shards.length + at + 1;
      const base_url = `http://${nodeName(node).replace('_', '/')}`;
      const place = { core: `${name}_${shard}_replica_n${n}`, node_name: nodeName(node), base_url };
      return { id: `core_node${n}`, node, place };
    });
    return { shard, replicas };
  });
}

/**
 * Returns the nodes of a simulated SolrCloud. They compete for the overseer's role and for the lead of each shard of
 * which they have a replica. Paths as in solrj's ZkStateReader.java and in ZkController.java.
 */
export function solrNodes(layout: SolrLayout): Role[] {
  const { collections, everyMs } = layout;
  const tree = new LargeTree(layout.root, () => storedNodes(layout));
  const rewritten = collections.slice(1);
  const actorOf = (node: number) => {
    const id = `${ELECTION_ID}-${nodeName(node)}-${numbered('n_', node - 1)}`;
    const [sole, shared]: [TreeNode[], TreeNode[]] = [[], []];
    for (const collection of collections)
      for (const { shard, replicas } of shardsOf(collection)) {
        const own = replicas.find((replica) => replica.node === node);
        if (own === undefined) continue;
        const path = `/collections/${collection.name}/leaders/${shard}/leader`;
        (replicas.length === 1 ? sole : shared).push([
          path,
          JSON.stringify({ ...own.place, core_node_name: own.id }),
        ]);
      }
    return serviceClient(tree, {
      owns: [[`/live_nodes/${nodeName(node)}`, ''], [`/overseer_elect/election/${id}`, ''], ...sole],
      role: ['/overseer_elect/leader', JSON.stringify({ id })],
      seats: shared,
      everyMs,
      // Simulate the recovery of a replica: rewrite the state of its collection. The first one can be very large.
      write(transaction, root, count) {
        const collection = rewritten[count % rewritten.length] as SolrCollection;
        transaction.setData(`${root}/collections/${collection.name}/state.json`, stateData(collection));
      },
    });
  };
  // The large layout is declared at every start but seldom runs, so compute a node's znodes only when it starts.
  return numbers(layout.nodes, 1).map((node) => ({
    id: `solr-${node}`,
    actor: (context) => actorOf(node)(context),
  }));
}

function* storedNodes({ collections, configFiles }: SolrLayout): Iterable<TreeNode> {
  yield ['/aliases.json', '{}'];
  yield ['/clusterprops.json', '{}'];
  yield ['/security.json', '{}'];
  yield ['/live_nodes', ''];
  for (const path of ['', '/queue', '/queue-work', '/collection-map-completed', '/collection-queue-work'])
    yield [`/overseer${path}`, ''];
  yield ['/overseer_elect', ''];
  yield ['/overseer_elect/election', ''];
  yield ['/configs', ''];
  for (const config of new Set(['_default', ...collections.map((each) => each.config)])) {
    yield [`/configs/${config}`, ''];
    for (const n of numbers(configFiles)) yield [`/configs/${config}/stopwords_${n}.txt`, 'a\nan\nthe\n'];
  }
  yield ['/collections', ''];
  for (const collection of collections) {
    const path = `/collections/${collection.name}`;
    yield [path, JSON.stringify({ configName: collection.config })];
    yield [`${path}/state.json`, stateData(collection)];
    for (const part of ['leaders', 'leader_elect', 'terms']) {
      yield [`${path}/${part}`, ''];
      for (const { shard, replicas } of shardsOf(collection)) {
        const terms = Object.fromEntries(replicas.map(({ id }) => [id, 1]));
        yield [`${path}/${part}/${shard}`, part === 'terms' ? JSON.stringify(terms) : ''];
      }
    }
  }
}

function stateData(collection: SolrCollection): string {
  const shards = shardsOf(collection).map(({ shard, replicas }) => {
    const states = replicas.map(({ id, place }) => [
      id,
      { ...place, state: 'active', type: 'NRT', force_set_state: 'false' },
    ]);
    return [shard, { range: null, state: 'active', replicas: Object.fromEntries(states) }];
  });
  return JSON.stringify({
    [collection.name]: { router: { name: 'compositeId' }, shards: Object.fromEntries(shards) },
  });
}
