import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it('recognizes Pulsar with its leader and the bookies that accept writes', async () => {
  for (const above of ['', '/pulsar-prod']) {
    const [pulsar, ...others] = await applicationsIn(RecordedTree.read('pulsar', above));
    expect(others).toEqual([]);
    expect(pulsar).toMatchObject({
      root: above || '/',
      certainty: 'certain',
      facts: { kind: 'pulsar', brokers: 2, leader: { is: 'held', by: '127.0.0.1:6141' }, bookies: 1 },
    });
    expect(pulsar?.clients.map(({ role, name }) => `${role} ${name}`)).toEqual([
      'broker 127.0.0.1:6141',
      'broker 127.0.0.1:6142',
      'bookie 127.0.0.1:6131',
      'bookie 127.0.0.1:6132',
    ]);
  }
});

it('recognizes BookKeeper without Pulsar', async () => {
  expect(await applicationsIn(RecordedTree.read('bookkeeper'))).toMatchObject([
    {
      root: '/ledgers',
      certainty: 'certain',
      facts: { kind: 'bookkeeper', bookies: 2, readOnly: 0 },
      clients: [{ role: 'bookie', name: 'bookie-1:31811' }, { name: 'bookie-2:31812' }],
    },
  ]);
});

it('finds the leader that the extensible load manager of Pulsar elects', async () => {
  const tree = RecordedTree.read('pulsar').move('/loadbalance/leader', '/loadbalance/extension/leader');
  expect(await applicationsIn(tree)).toMatchObject([
    { facts: { leader: { is: 'held', by: '127.0.0.1:6141' } } },
  ]);
});
