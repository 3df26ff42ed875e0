import { expect, it } from 'vitest';
import { hdfs, yarn } from '../../src/index.ts';
import { modelOf, problemsIn } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';

const [HDFS, YARN] = ['/hadoop-ha/lab', '/yarn-leader-election/lab'];
const [LOCK, BREADCRUMB] = ['ActiveStandbyElectorLock', 'ActiveBreadCrumb'];

/** Returns what HDFS and YARN each make of a root. */
async function recognised(tree: RecordedTree, root: string) {
  const names = new Set(await tree.names(root));
  return Promise.all([hdfs, yarn].map((each) => each.recognise(root, names, tree)));
}

it('tells HDFS from YARN by the values, below a chroot too', async () => {
  const tree = RecordedTree.read('hadoop', '/yarn');
  expect(await recognised(tree, '/yarn/hadoop-ha/mycluster')).toEqual(['certain', null]);
  expect(await recognised(tree, '/yarn/yarn-leader-election/yarn-prod')).toEqual([null, 'certain']);
  expect(await recognised(tree.add('/other/lab'), '/other/lab')).toEqual([null, null]);
});

it('names the active NameNode and the active ResourceManager', async () => {
  const tree = RecordedTree.read('hadoop');
  expect(await modelOf(hdfs, tree, '/hadoop-ha/mycluster')).toMatchObject({
    facts: { kind: 'hdfs', active: { is: 'held', by: 'nn1 (localhost)' } },
    processes: [{ role: 'nameNode', name: 'nn1 (localhost)', state: 'live', sessions: [0x101n] }],
  });
  expect(await modelOf(yarn, tree, '/yarn-leader-election/yarn-prod')).toMatchObject({
    facts: { kind: 'yarn', active: { is: 'held', by: 'rm1' } },
    processes: [{ role: 'resourceManager', name: 'rm1', sessions: [0x102n] }],
  });
  expect(await problemsIn(hdfs, RecordedTree.exported('hdfs'), HDFS)).toEqual([]);
  expect(await problemsIn(yarn, RecordedTree.exported('yarn'), YARN)).toEqual([]);
});

it('reports the same problem while the lock of a NameNode that cannot fence comes and goes', async () => {
  const tree = RecordedTree.exported('hdfs-fencing-fails');
  expect((await modelOf(hdfs, tree, HDFS)).facts.active).toEqual({ is: 'vacant' });
  const locked = await problemsIn(hdfs, tree, HDFS);
  expect(locked[0]?.texts.en.evidence).toContain('nn2 (localhost) holds the lock but has not fenced nn1');
  for (const found of [locked, await problemsIn(hdfs, tree.delete(`${HDFS}/${LOCK}`), HDFS)]) {
    expect(found).toMatchObject([{ kind: 'noLeader', key: 'active', level: 'now' }]);
    expect(found[0]?.texts.en.fix).toContain('Check that NameNode nn1 (localhost)');
  }
});

it('does not know the active NameNode if a znode is masked or the breadcrumb is missing', async () => {
  const masked = RecordedTree.exported('hdfs').hide(`${HDFS}/${LOCK}`).hide(`${HDFS}/${BREADCRUMB}`);
  expect(await recognised(masked, HDFS)).toEqual(['probable', null]);
  for (const tree of [masked, RecordedTree.exported('hdfs').delete(`${HDFS}/${BREADCRUMB}`)]) {
    expect((await modelOf(hdfs, tree, HDFS)).facts.active).toEqual({ is: 'unknown' });
    expect(await problemsIn(hdfs, tree, HDFS)).toEqual([]);
  }
});

it('reports YARN without an active ResourceManager, and counts each winner', async () => {
  const tree = RecordedTree.exported('yarn-no-active');
  const found = await problemsIn(yarn, tree, YARN);
  expect(found.map(({ texts }) => texts.en.text)).toEqual([
    expect.stringContaining('no ResourceManager is active'),
  ]);
  expect((await modelOf(yarn, tree, YARN)).leaders).toMatchObject([{ term: 11 }]);
});

it('tells a Hadoop election that was never used from one that all servers have left', async () => {
  const tree = new RecordedTree({ [HDFS]: {}, [YARN]: { stat: { childChanges: 4 } } });
  expect(await recognised(tree, YARN)).toEqual([null, 'probable']);
  expect(await problemsIn(hdfs, tree, HDFS)).toEqual([]);
  expect(await problemsIn(yarn, tree, YARN)).toMatchObject([{ kind: 'gone' }]);
});

it("reads YARN's election with Curator, in which the lowest number leads", async () => {
  const tree = new RecordedTree({
    [`${YARN}/_c_a-latch-0000000008`]: { text: 'rm1', session: '1' },
    [`${YARN}/_c_b-latch-0000000007`]: { text: 'rm2', session: '2' },
  });
  expect(await recognised(tree, YARN)).toEqual([null, 'certain']);
  const { facts, processes } = await modelOf(yarn, tree, YARN);
  expect([facts.active, processes?.length]).toEqual([{ is: 'held', by: 'rm2' }, 2]);
});
