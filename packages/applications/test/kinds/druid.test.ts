import { expect, it } from 'vitest';
import { druid } from '../../src/index.ts';
import { modelOf, problemsIn } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { applicationsAt } from './applications-at.ts';

const sample = () => RecordedTree.read('druid', '/druid');
const texts = async (tree: RecordedTree) =>
  (await problemsIn(druid, tree, '/druid')).map(({ texts: messages }) => messages.en.text);

it('recognizes Druid with its servers and the first participant of each election as leader', async () => {
  for (const root of ['/druid', '/prod/druid']) {
    const [found, ...others] = await applicationsAt(RecordedTree.read('druid', root), root);
    expect(others).toEqual([]);
    expect(found).toMatchObject({
      certainty: 'certain',
      facts: {
        kind: 'druid',
        servers: 5,
        coordinator: { is: 'held', by: '127.0.0.1:6161' },
        overlord: { is: 'held', by: '127.0.0.1:6161' },
      },
    });
    expect(found?.clients.map(({ session, role, name }) => `${session} ${role} ${name}`)).toEqual([
      's-101 broker 127.0.0.1:6163',
      's-104 coordinator 127.0.0.1:6161',
      's-103 coordinator 127.0.0.1:6162',
      's-102 historical 127.0.0.1:6164',
      's-104 overlord 127.0.0.1:6161',
    ]);
  }
});

it('reports that Druid has no overlord, broker or Historical server', async () => {
  expect(await texts(sample())).toEqual([]);
  const tree = sample()
    .delete('/druid/overlord')
    .delete('/druid/internal-discovery/BROKER')
    .delete('/druid/internal-discovery/HISTORICAL/127.0.0.1:6164');
  expect(await texts(tree)).toEqual([
    'Druid: there is no leading overlord',
    'Druid: no broker is running',
    'Druid: no Historical server is running',
  ]);
});

it('does not count or miss the servers of Druid if they may not be listed', async () => {
  const tree = sample().hide('/druid/internal-discovery/BROKER');
  expect((await modelOf(druid, tree, '/druid')).facts.servers).toBeNull();
  expect(await texts(tree)).toEqual([]);
});

it('lists the load queues of live servers only', async () => {
  const tree = sample()
    .add('/druid/loadQueue/127.0.0.1:6164/segment')
    .add('/druid/loadQueue/old:8083/segment');
  expect((await modelOf(druid, tree, '/druid')).backlogs).toMatchObject([
    { name: 'loadQueue/127.0.0.1:6164', waiting: 1 },
  ]);
});
