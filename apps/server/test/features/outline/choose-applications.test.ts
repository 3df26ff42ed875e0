import { parentOrNull } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { partsOf, splitByApplication } from '../../../src/features/outline/choose-applications.ts';
import type { PartSize, TreeSource } from '../../../src/features/outline/tree-source.ts';

/** Creates a tree with the given number of leaves below each path. A `*` in a path makes its leaves ephemeral. */
function treeOf(leaves: Readonly<Record<string, number>>): TreeSource {
  const nodes = new Map([['/', false]]);
  for (const [key, count] of Object.entries(leaves)) {
    const path = key.replace('*', '');
    for (let at: string | null = path; at !== null; at = parentOrNull(at)) nodes.set(at, false);
    for (let index = 0; index < count; index += 1) nodes.set(`${path}/leaf-${index}`, key !== path);
  }
  const isWithin = (path: string, top: string) =>
    path === top || path.startsWith(top === '/' ? '/' : `${top}/`);
  const sizes = new Map<string, PartSize>();
  for (const path of nodes.keys()) {
    const inside = [...nodes].filter(([each]) => isWithin(each, path));
    const ephemerals = inside.filter(([, isEphemeral]) => isEphemeral).length;
    const children = inside.filter(([each]) => each !== '/' && parentOrNull(each) === path).length;
    sizes.set(path, { path, znodes: inside.length, bytes: 0, ephemerals, children, isClosed: false });
  }
  return {
    size: async (path) => sizes.get(path) ?? null,
    largestBelow: async (path, most) =>
      [...sizes.values()]
        .filter((each) => each.path !== '/' && parentOrNull(each.path) === path)
        .sort((a, b) => (b.znodes ?? 0) - (a.znodes ?? 0))
        .slice(0, most)
        .map((each) => each.path),
  };
}

const pathsOf = (sizes: readonly PartSize[]) => sizes.map(({ path }) => path);
const none = () => false;

describe('the applications of a tree', () => {
  it('are the paths below the root, without those of ZooKeeper and Vivarium', async () => {
    const tree = treeOf({ '/kafka': 50, '/solr': 40, '/zookeeper': 3, '/vivarium': 1 });
    const { root, found, others, znodes } = await splitByApplication(tree, none, 10);
    expect([root, pathsOf(found), others, znodes]).toEqual([
      '/',
      ['/kafka', '/solr'],
      { count: 0, znodes: 0 },
      92,
    ]);
  });

  it('are the paths below a node that holds almost everything, and those beside it', async () => {
    const tree = treeOf({ '/demo/locks': 50, '/demo/queue': 40, '/garden': 5 });
    const { root, found } = await splitByApplication(tree, none, 10);
    expect([root, pathsOf(found)]).toEqual(['/demo', ['/demo/locks', '/demo/queue', '/garden']]);
  });

  it('are not divided if the node itself is an application', async () => {
    const tree = treeOf({ '/kafka/topics': 50, '/kafka/config': 40 });
    expect((await splitByApplication(tree, (path) => path === '/kafka', 10)).root).toBe('/');
  });

  it('are limited to the largest, and the others are counted', async () => {
    const tree = treeOf({ '/a': 1, '/b': 20, '/c': 30, '/d': 2 });
    const { found, others } = await splitByApplication(tree, none, 2);
    expect([pathsOf(found), others]).toEqual([['/c', '/b'], { count: 2, znodes: 5 }]);
  });
});

it('splits a subtree that holds almost all znodes, and includes a small subtree of ephemeral znodes', async () => {
  const tree = treeOf({
    '/kafka/brokers/topics': 900,
    '/kafka/brokers/ids*': 3,
    '/kafka/config': 60,
    '/kafka/admin': 9,
    '/kafka/isr': 8,
  });
  const parts = await partsOf(tree, (await tree.size('/kafka')) as PartSize);
  expect(pathsOf(parts)).toEqual([
    '/kafka/brokers/topics',
    '/kafka/config',
    '/kafka/admin',
    '/kafka/brokers/ids',
  ]);
});
