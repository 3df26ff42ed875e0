import { expect, it } from 'vitest';
import { pulsar } from '../../src/index.ts';
import { modelOf, problemsIn } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { applicationsAt } from './applications-at.ts';

const sample = () => RecordedTree.read('pulsar');
const texts = async (tree: RecordedTree) =>
  (await problemsIn(pulsar, tree, '/')).map(({ texts: messages }) => messages.en.text);

it('recognizes Pulsar with its leader and the bookies that accept writes', async () => {
  for (const above of ['', '/pulsar-prod']) {
    const [found, ...others] = await applicationsAt(RecordedTree.read('pulsar', above), above || '/');
    expect(others).toEqual([]);
    expect(found).toMatchObject({
      certainty: 'certain',
      facts: { kind: 'pulsar', brokers: 2, leader: { is: 'held', by: '127.0.0.1:6141' }, bookies: 1 },
    });
    expect(found?.clients.map(({ role, name }) => `${role} ${name}`)).toEqual([
      'broker 127.0.0.1:6141',
      'broker 127.0.0.1:6142',
      'bookie 127.0.0.1:6131',
      'bookie 127.0.0.1:6132',
    ]);
  }
});

it('finds the leader that the extensible load manager of Pulsar elects', async () => {
  const tree = sample().move('/loadbalance/leader', '/loadbalance/extension/leader');
  expect((await modelOf(pulsar, tree, '/')).facts.leader).toEqual({ is: 'held', by: '127.0.0.1:6141' });
});

it('finds nothing wrong with a healthy Pulsar, also if its BookKeeper is elsewhere', async () => {
  expect(await texts(sample())).toEqual([]);
  const alone = sample().delete('/ledgers');
  expect((await modelOf(pulsar, alone, '/')).facts.bookies).toBeNull();
  expect(await texts(alone)).toEqual([]);
});

it('reports that Pulsar has no broker, or no bookie that accepts writes', async () => {
  expect(await texts(sample().delete('/loadbalance/brokers').delete('/loadbalance/leader'))).toEqual([
    'Pulsar: no broker is running',
  ]);
  expect(await texts(sample().delete('/ledgers/available/127.0.0.1:6131'))).toEqual([
    'Pulsar: no bookies are writable',
  ]);
});

it('does not offer BookKeeper’s command for deleting a ledger that belongs to a topic', () => {
  expect(pulsar.znodes.ledger).toEqual({ path: 'ledgers/*/*/L*', risk: 'harmful' });
});
