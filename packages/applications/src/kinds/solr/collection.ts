import { createLocalizer } from '@vivarium/base';
import type { CopyState } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import type { Unit } from '../../model/model.ts';
import type { PartReader } from '../../model/model-tree.ts';
import { jsonIn, namesBelow, objectOf, textOf, type ZnodeJson } from '../../model/reading.ts';
import type { ReadMiss, SampledNode, TreeSample } from '../../model/tree-sample.ts';
import { packedJsonIn } from '../../model/unpacked.ts';
import { enTexts } from './en.ts';
import { zhTexts } from './zh.ts';

const localize = createLocalizer({ en: enTexts, zh: zhTexts });

/** The znodes that say which replica leads a shard, and which ones may. */
interface Election {
  readonly leader: SampledNode | ReadMiss;
  /** Read only while nobody leads. */
  readonly terms: ZnodeJson | null;
}

export interface Collection {
  readonly name: string;
  readonly path: string;
  /** Null if it has no `state.json`. Up to Solr 8 its state can be in `clusterstate.json`. */
  readonly shards: readonly Unit[] | null;
  /** By shard; kept only if `shards` is null. */
  readonly elections?: ReadonlyMap<string, Election>;
  readonly config: string | null;
}

/** By Replica.State, as a word of `state.json` and as a letter of PerReplicaStates.java. */
const STATES = new Map<unknown, CopyState>([
  ['active', 'working'],
  ['A', 'working'],
  ['recovering', 'recovering'],
  ['R', 'recovering'],
  ['down', 'down'],
  ['D', 'down'],
  ['recovery_failed', 'down'],
  ['F', 'down'],
]);

/** The names that Solr allows. Any other comes from a damaged value, and must not become a path. */
const SHARD_NAME = /^(?!\.\.?$)[\w.-]+$/;

/** Extracts the address from a node's name, `HOST:PORT_CONTEXT`. The context is usually `solr`. */
export const addressOf = (node: string): string => node.replace(/_solr$/, '');

export const unknownShards = (name: string, path: string): Unit[] => [
  { name, path, copies: [], needs: 'unknown' },
];

export const COLLECTION: PartReader<Collection> = {
  async read(path, tree) {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const stateNode = await tree.node(joinPath(path, 'state.json'));
    const state = objectOf(packedJsonIn(stateNode)?.[name]);
    // Before Solr 9, the collection's own znode names the configset.
    const config = textOf(state.configName ?? jsonIn(await tree.node(path))?.configName);
    const unknown = { name, path, config, shards: unknownShards(name, path) };
    if (stateNode === 'absent') {
      const shards = await namesBelow(tree, joinPath(path, 'leaders'));
      if (shards === null) return unknown;
      return { name, path, config, shards: null, elections: await electionsOf(tree, path, shards) };
    }
    if (state.shards === undefined) return unknown;
    const isPerReplica = String(state.perReplicaState) === 'true';
    const [entries, elections] = await Promise.all([
      isPerReplica ? namesBelow(tree, joinPath(path, 'state.json')) : undefined,
      electionsOf(tree, path, Object.keys(objectOf(state.shards))),
    ]);
    if (entries === null) return unknown;
    return { name, path, config, shards: shardsOf({ name, path, config, elections }, state, entries) };
  },
};

async function electionsOf(tree: TreeSample, path: string, shards: readonly string[]) {
  const read = shards
    .filter((shard) => SHARD_NAME.test(shard))
    .map(async (shard): Promise<[string, Election]> => {
      let leader = await tree.node(joinPath(path, `leaders/${shard}/leader`));
      if (leader !== 'absent') return [shard, { leader, terms: null }];
      // In Solr 4 and early releases of 5, the shard's znode itself is the leader's ephemeral.
      const parent = await tree.node(joinPath(path, `leaders/${shard}`));
      if (typeof parent !== 'string' && parent.session !== null) leader = parent;
      return [shard, { leader, terms: jsonIn(await tree.node(joinPath(path, `terms/${shard}`))) }];
    });
  return new Map(await Promise.all(read));
}

/** Returns each replica's state from names of the form `REPLICA:VERSION:STATE[:L]`. The highest version counts. */
function statesIn(entries: readonly string[]): Map<string, string | undefined> {
  const parsed = entries.map((entry) => entry.split(':')).sort((a, b) => Number(a[1]) - Number(b[1]));
  return new Map(parsed.map(([replica = '', , state]) => [replica, state]));
}

/** Returns a collection's shards. With `perReplicaState`, `entries` hold the states and those in the JSON are stale. */
export function shardsOf(
  { name, path, config, elections }: Omit<Collection, 'shards'>,
  state: ZnodeJson,
  entries?: readonly string[],
): Unit[] {
  const states = entries && statesIn(entries);
  const shards = Object.entries(objectOf(state.shards)).map(([part, value]) => {
    const shard = objectOf(value);
    const replicas = Object.entries(objectOf(shard.replicas)).map(([id, each]) => {
      const { core, node_name: node, type, state: stored } = objectOf(each);
      const said = states === undefined ? stored : (states.get(id) ?? 'down');
      return { id, core, type, process: addressOf(textOf(node) ?? ''), state: STATES.get(said) ?? 'unknown' };
    });
    return { part, phase: textOf(shard.state) ?? 'active', replicas };
  });
  // A collection can be created without replicas, with `createNodeSet=EMPTY`.
  const isEmpty = shards.every(({ replicas }) => replicas.length === 0);
  return shards.map(({ part, phase, replicas }): Unit => {
    const { leader, terms } = elections?.get(part) ?? { leader: 'absent', terms: null };
    const said = jsonIn(leader);
    const leading = replicas.find(({ id, core }) =>
      said?.core_node_name === undefined ? said?.core === (core ?? null) : said.core_node_name === id,
    );
    const copies = replicas.map((each) => ({
      process: each.process,
      state: each === leading && each.state === 'working' ? ('leader' as const) : each.state,
    }));
    const unit = { name, part, path, copies, cells: { config } };
    if (phase !== 'active') return { ...unit, needs: 'nothing', note: localize((t) => t.split(phase)) };
    if (isEmpty) return { ...unit, needs: 'nothing', note: localize((t) => t.empty) };
    if (leader === 'unknown' || copies.some(({ process }) => process === '') || !SHARD_NAME.test(part))
      return { ...unit, needs: 'unknown' };
    // If the leader's value is masked, its ephemeral still proves that some replica leads.
    if (leader !== 'absent') return { ...unit, needs: said === null ? 'copy' : 'leader' };
    const newest = replicas.filter(({ id }) => hasNewestData(terms, id)).map(({ process }) => process);
    if (newest.length === 0 || newest.length === replicas.length) return { ...unit, needs: 'leader' };
    const note = localize((t) => t.newest(newest));
    return { ...unit, needs: 'leader', note, cells: { config, newest: newest.join('/') } };
  });
}

/** By `canBecomeLeader` of ShardTerms.java: a recovering replica has the highest term, but not yet the data. */
function hasNewestData(terms: ZnodeJson | null, replica: string): boolean {
  if (terms === null || `${replica}_recovering` in terms) return false;
  return terms[replica] === Math.max(...Object.values(terms).map(Number));
}
