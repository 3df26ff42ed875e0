import { expect, it } from 'vitest';
import { solr } from '../../src/index.ts';
import { modelOf, problemsIn, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';

const COLLECTION = '/solr/collections/books';
const [ONE, TWO] = ['127.0.0.1:26101', '127.0.0.1:26102'];
const statuses = async (tree: RecordedTree) => statusesOf(await modelOf(solr, tree, '/solr'));
const problems = (tree: RecordedTree) => problemsIn(solr, tree, '/solr');

async function stateOf(tree: RecordedTree): Promise<string> {
  const node = await tree.node(`${COLLECTION}/state.json`);
  return typeof node === 'string' ? '' : Buffer.from(node.data ?? []).toString();
}

async function withShards(change: (shards: Record<string, object>) => void): Promise<RecordedTree> {
  const tree = RecordedTree.exported('solr');
  const state = JSON.parse(await stateOf(tree));
  change(state.books.shards);
  return tree.add(`${COLLECTION}/state.json`, { text: JSON.stringify(state) });
}

it('reads the nodes and the overseer of Solr 8, without the session id in the election id', async () => {
  const tree = RecordedTree.read('solr');
  expect(await solr.recognise('/', new Set(await tree.names('/')))).toBe('certain');
  const model = await modelOf(solr, tree, '/');
  const overseer = { is: 'held', by: '127.0.0.1:8983' };
  expect(model.facts).toEqual({ kind: 'solr', nodes: 2, overseer, collections: 1 });
  expect(model.processes).toMatchObject([
    { role: 'node', name: '127.0.0.1:8983', sessions: [0x101n], path: '/live_nodes/127.0.0.1:8983_solr' },
    { role: 'node', name: '127.0.0.1:8984', sessions: [0x102n] },
  ]);
  expect(statusesOf(model)).toEqual({ 'products shard1': 'ok', 'products shard2': 'ok' });
});

it('names a Solr overseer whose session id is negative', async () => {
  const text = '{"id":"-7205759403792793-solr-1:8983_solr-n_0000000004"}';
  const tree = RecordedTree.exported('solr').add('/solr/overseer_elect/leader', { text, session: '1' });
  expect((await modelOf(solr, tree, '/solr')).facts.overseer).toEqual({ is: 'held', by: 'solr-1:8983' });
});

it('reports that Solr has no overseer, unless it is switched off', async () => {
  const tree = RecordedTree.exported('solr').delete('/solr/overseer_elect/leader');
  expect(await problems(tree)).toMatchObject([
    { kind: 'noLeader', level: 'now', copy: 'ls /solr/overseer_elect/election' },
  ]);
  expect(await problems(tree.add('/solr/clusterprops.json', { text: '{"overseerEnabled":false}' }))).toEqual(
    [],
  );
});

it.each(['solr', 'solr-per-replica-state'])('finds nothing wrong in the healthy tree %s', async (name) => {
  const tree = RecordedTree.exported(name, '/prod');
  expect(await problemsIn(solr, tree, '/prod/solr')).toEqual([]);
  expect(new Set(Object.values(statusesOf(await modelOf(solr, tree, '/prod/solr'))))).toEqual(
    new Set(['ok']),
  );
});

it('takes the state of a Solr replica from its entry with the highest version', async () => {
  const tree = RecordedTree.exported('solr-per-replica-state');
  tree.add('/solr/collections/films/state.json/core_node6:10:R');
  expect(await statuses(tree)).toMatchObject({ 'films shard1': 'degraded', 'films shard2': 'ok' });
});

it('counts Solr replicas on a killed node as down, although they are stored as active', async () => {
  const [problem, ...others] = await problems(RecordedTree.exported('solr-replica-down'));
  expect([problem?.kind, problem?.level, others]).toEqual(['copiesMissing', 'soon', []]);
  expect(problem?.texts.en.fix).toContain(`are running: ${TWO}.`);
});

it('names the Solr node with the newest data if only a candidate with older data runs', async () => {
  const [problem, ...others] = await problems(RecordedTree.exported('solr-shard-without-leader'));
  expect([problem?.texts.en.text, others]).toEqual(['Solr: 2 shards have no leader', []]);
  expect(problem?.texts.en.fix).toContain(`Check that the nodes with the newest data (${ONE}) are running.`);
  expect(problem?.texts.zh.fix).toContain(ONE);
  expect(problem?.copy).toBe(
    `curl 'http://${TWO}/solr/admin/collections?action=CLUSTERSTATUS&collection=books'`,
  );
});

it('does not take a recovering Solr replica for one with the newest data', async () => {
  const tree = RecordedTree.exported('solr-shard-without-leader');
  tree.add(`${COLLECTION}/terms/shard1`, {
    text: '{"core_node7":2,"core_node8":2,"core_node8_recovering":1}',
  });
  const { units } = await modelOf(solr, tree, '/solr');
  expect(units?.[0]?.note?.en).toBe(`newest data on ${ONE}`);
});

it('ignores Solr shards that a split builds or has replaced, and a collection without replicas', async () => {
  const replicas = { core_node9: { node_name: 'retired:8983_solr', state: 'down' } };
  const split = await withShards((shards) => {
    shards.shard1_0 = { state: 'construction', replicas };
    shards.shard0 = { state: 'inactive', replicas };
  });
  expect(await problems(split)).toEqual([]);
  const empty = await withShards((shards) => Object.assign(shards, { shard1: {}, shard2: {} }));
  expect(await problems(empty)).toEqual([]);
  const lost = await withShards((shards) => Object.assign(shards, { shard1: { state: 'active' } }));
  expect(await statuses(lost)).toEqual({ 'books shard1': 'noCopy', 'books shard2': 'ok' });
});

it('reads collections from clusterstate.json, and leaders as Solr 4 registers them', async () => {
  const tree = RecordedTree.exported('solr');
  tree.add('/solr/clusterstate.json', { text: await stateOf(tree) }).delete(`${COLLECTION}/state.json`);
  expect(await statuses(tree)).toEqual({ 'books shard1': 'ok', 'books shard2': 'ok' });
  tree.delete(`${COLLECTION}/leaders`);
  tree.add(`${COLLECTION}/leaders/shard1`, { text: '{"core":"books_shard1_replica_n4"}', session: '1' });
  expect(await statuses(tree)).toEqual({ 'books shard1': 'ok', 'books shard2': 'noLeader' });
});

it('raises nothing for masked or damaged values of Solr', async () => {
  const masked = RecordedTree.exported('solr').hide(`${COLLECTION}/state.json`);
  expect([await statuses(masked), await problems(masked)]).toEqual([{ books: 'unknown' }, []]);
  expect(await problems(RecordedTree.exported('solr').hide(`${COLLECTION}/leaders/shard1/leader`))).toEqual(
    [],
  );
  const damaged = await withShards((shards) => Object.assign(shards, { '../': { replicas: { a: 1 } } }));
  expect(await problems(damaged)).toEqual([]);
});

it('reports a Solr configset that is in use but missing', async () => {
  const tree = RecordedTree.exported('solr').move('/solr/configs/books', '/solr/configs/_default');
  expect(await problems(tree)).toMatchObject([{ key: 'config:books', level: 'soon' }]);
});

it("reports an old entry in the queue of Solr's overseer, but not a request that runs long", async () => {
  const tree = RecordedTree.exported('solr').add('/solr/overseer/collection-queue-work/qn-0000000001');
  expect(await problemsIn(solr, tree, '/solr', 3_600_000)).toEqual([]);
  tree.add('/solr/overseer/queue/qn-0000000001');
  expect(await problemsIn(solr, tree, '/solr', 3_600_000)).toMatchObject([{ kind: 'backlog' }]);
});

it("quotes a collection's name in Solr's command", () => {
  expect(solr.znodes.collection.command({ collection: "a'&b" })).toBe(
    "curl 'http://HOST:8983/solr/admin/collections?action=DELETE&name=a'\\''%26b'",
  );
});
