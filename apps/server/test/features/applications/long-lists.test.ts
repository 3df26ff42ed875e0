import { isSecret, MANY_NAMES } from '@vivarium/applications';
import { expect, it, vi } from 'vitest';
import { HEALTHY } from '../../../../../packages/applications/test/exports/expected.ts';
import { modelOf } from '../../../../../packages/applications/test/model-of.ts';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { detailsOf } from '../../../src/features/applications/views/details.ts';
import { ApplicationBench } from './application-bench.ts';

const startMs = 1_798_352_000_000;
const TREES = [
  // The model of HDFS reads no list.
  ...HEALTHY.filter((name) => name !== 'hdfs').map((name) => ({ name, whole: RecordedTree.exported(name) })),
  ...['kafka', 'clickhouse', 'druid', 'pulsar'].map((name) => ({
    name: `${name}.json`,
    whole: RecordedTree.read(name, '/app'),
  })),
  {
    name: 'storm',
    whole: new RecordedTree({
      '/storm/nimbuses/n1': { session: '1' },
      '/storm/leader-lock/latch-0000000000': { text: 'n1:6627', session: '1' },
      '/storm/supervisors/a': { session: '2' },
      '/storm/storms': {},
      '/storm/assignments': {},
    }),
  },
];

async function watched(tree: RecordedTree): Promise<ApplicationBench> {
  const bench = new ApplicationBench(tree, { startMs });
  await bench.run(1);
  return bench;
}

/** Returns the znodes whose children the models of a tree list. */
async function listsIn(tree: RecordedTree): Promise<string[]> {
  const { registry } = await watched(tree);
  const names = vi.spyOn(tree, 'names');
  for (const { application, root } of registry.states) await modelOf(application, tree, root);
  return tree.paths.filter((path) => !isSecret(path) && names.mock.calls.flat().includes(path));
}

function lengthen(tree: RecordedTree, path: string): void {
  const read = tree.node.bind(tree);
  tree.node = async (each) => {
    const node = await read(each);
    return each === path && typeof node !== 'string' ? { ...node, childCount: MANY_NAMES + 1 } : node;
  };
  tree.touch(path);
}

it.each(TREES)('does not call $name healthy if any of its lists is too long to read', async ({ whole }) => {
  const unchanged = await watched(whole.copy());
  await unchanged.run(420, 60);
  const allowed = ['checking', unchanged.verdict].filter((each) => each !== 'healthy');
  const verdicts: Record<string, string> = {};
  for (const path of await listsIn(whole)) {
    const tree = whole.copy();
    const bench = await watched(tree);
    lengthen(tree, path);
    await bench.run(420, 60);
    verdicts[path] = bench.verdict;
  }
  expect(verdicts).not.toEqual({});
  expect(Object.entries(verdicts).filter(([, verdict]) => !allowed.includes(verdict))).toEqual([]);
});

it('names a list that is too long, and shows no empty table for it', async () => {
  const tree = RecordedTree.exported('solr');
  lengthen(tree, '/solr/collections');
  const { registry } = await watched(tree);
  expect(registry.states.map(detailsOf)).toMatchObject([
    { units: null, unread: { en: expect.stringMatching(/\/solr\/collections.*50,000/) } },
  ]);
});
