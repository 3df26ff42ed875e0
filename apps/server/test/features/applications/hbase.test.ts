import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it('recognizes HBase with its masters and region servers', async () => {
  const [hbase] = await applicationsIn(RecordedTree.read('hbase', '/hbase'));
  expect(hbase).toMatchObject({
    root: '/hbase',
    certainty: 'certain',
    facts: {
      kind: 'hbase',
      regionServers: 1,
      master: { is: 'held', by: 'localhost' },
      standbys: 1,
    },
  });
  expect(hbase?.clients.map(({ session, role, name }) => [session, role, name])).toEqual([
    ['s-102', 'master', 'localhost'],
    ['s-101', 'standby', 'localhost'],
    ['s-103', 'regionServer', 'localhost'],
  ]);
});

it('reports that HBase has no active master', async () => {
  const tree = RecordedTree.read('hbase', '/hbase').delete('/hbase/master');
  expect(await applicationsIn(tree)).toMatchObject([{ facts: { master: { is: 'vacant' } } }]);
});
