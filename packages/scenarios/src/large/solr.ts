import { type SolrCollection, solrNodes } from '../actors/solr-node.ts';
import type { DemoActor } from '../demo/program.ts';
import { numbers } from './numbered.ts';

const ROOT = '/solr';
const NODES = 6;
/** With four shards, a collection has 17 persistent znodes. */
const SHARDS = 4;
/** Replicas in each shard of the collection whose state is a very large value: about half of `jute.maxbuffer`. */
const MANY_REPLICAS = 600;

function collection(name: string, config: string, at: number, replicas: number): SolrCollection {
  const shards = numbers(SHARDS).map((shard) => numbers(replicas).map((n) => ((at + shard + n) % NODES) + 1));
  return { name, config, shards };
}

/** Simulates SolrCloud with 6 nodes and 206 collections. */
export function largeSolr(): DemoActor {
  const collections = [
    collection('products', 'products', 0, MANY_REPLICAS),
    ...numbers(205, 1).map((n) => collection(`shop-${n}`, 'shop', n, 1)),
  ];
  const roles = solrNodes({ root: ROOT, nodes: NODES, collections, configFiles: 120, everyMs: 8_000 });
  return { name: 'solr', roots: [ROOT], isSimulated: true, isLarge: true, roles };
}
