import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it('recognizes Solr with its nodes and its overseer, without the session id in the election id', async () => {
  expect(await applicationsIn(RecordedTree.read('solr', '/solr'))).toEqual([
    {
      root: '/solr',
      certainty: 'certain',
      facts: { kind: 'solr', nodes: 2, overseer: { is: 'held', by: '127.0.0.1:8983' }, collections: 1 },
      clients: [
        {
          session: 's-101',
          role: 'node',
          name: '127.0.0.1:8983',
          path: '/solr/live_nodes/127.0.0.1:8983_solr',
        },
        {
          session: 's-102',
          role: 'node',
          name: '127.0.0.1:8984',
          path: '/solr/live_nodes/127.0.0.1:8984_solr',
        },
      ],
    },
  ]);
});

it('reports that Solr has no overseer', async () => {
  const tree = RecordedTree.read('solr').delete('/overseer_elect/leader');
  expect(await applicationsIn(tree)).toMatchObject([{ facts: { overseer: { is: 'vacant' } } }]);
});
