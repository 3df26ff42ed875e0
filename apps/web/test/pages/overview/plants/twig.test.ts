import type { PlantNode } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { twigsOf } from '../../../../src/pages/overview/plants/twig.ts';

it.each([
  ['readers and writers in sequence', ['write-0000000001', 'read-0000000002', 'write-0000000003']],
  ['counters that pass 9999 in sequence', ['lock-0000009999', 'lock-0000010000']],
  ['other znodes by name, before sequential ones', ['a-1797564677588', 'idle', 'z', 'qn-0000000001']],
])('draws %s', (_, names) => {
  const paths = names.map((name) => `/a/${name}`);
  const nodes = [...paths, '/a'].reverse().map((path) => ({ path, kind: 'persistent' }) as PlantNode);
  const [twig] = twigsOf(nodes, ['/a'], 10);
  expect(twig?.children.map(({ node }) => node.path)).toEqual(paths);
});
