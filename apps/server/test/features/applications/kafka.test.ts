import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it('recognizes Kafka at / with its brokers and its controller', async () => {
  expect(await applicationsIn(RecordedTree.read('kafka'))).toEqual([
    {
      root: '/',
      certainty: 'certain',
      facts: {
        kind: 'kafka',
        brokers: 2,
        controller: { is: 'held', by: '2' },
        topics: 1,
        isKraft: false,
        isMigrationLeft: false,
      },
      clients: [
        { session: 's-101', role: 'broker', name: '1', path: '/brokers/ids/1' },
        { session: 's-102', role: 'broker', name: '2', path: '/brokers/ids/2' },
      ],
    },
  ]);
});

it('recognizes Kafka below a chroot', async () => {
  for (const root of ['/kafka-prod', '/prod/kafka'])
    expect(await applicationsIn(RecordedTree.read('kafka', root))).toMatchObject([
      { root, certainty: 'certain', facts: { brokers: 2 } },
    ]);
});

it('distinguishes a missing controller from one that may not be read', async () => {
  const vacant = RecordedTree.read('kafka').delete('/controller');
  expect(await applicationsIn(vacant)).toMatchObject([{ facts: { controller: { is: 'vacant' } } }]);
  const hidden = RecordedTree.read('kafka').hide('/controller');
  expect(await applicationsIn(hidden)).toMatchObject([{ facts: { controller: { is: 'unknown' } } }]);
});

it('marks a registry without an epoch as a guess, and ignores other nodes named brokers', async () => {
  const guess = RecordedTree.read('kafka').delete('/controller_epoch');
  expect(await applicationsIn(guess)).toMatchObject([{ certainty: 'probable' }]);
  expect(await applicationsIn(new RecordedTree({ '/brokers/anna': {} }))).toEqual([]);
});

it.each([
  ['a migration in progress', 3_000, 7, 120, { isKraft: true, isMigrationLeft: false }],
  ['a prepared migration', 2, -1, -1, { isKraft: false, isMigrationLeft: false }],
  ['a rollback that left /migration', 2, -1, 120, { isKraft: false, isMigrationLeft: true }],
])('recognizes the KRaft state of %s', async (_, brokerid, kraftControllerEpoch, offset, facts) => {
  const tree = RecordedTree.read('kafka')
    .add('/controller', { text: JSON.stringify({ version: 2, brokerid, kraftControllerEpoch }) })
    .add('/migration', { text: JSON.stringify({ version: 0, kraft_metadata_offset: offset }) });
  expect(await applicationsIn(tree)).toMatchObject([{ facts }]);
  expect(await applicationsIn(tree.hide('/controller'))).toMatchObject([
    { facts: { isMigrationLeft: false } },
  ]);
});
