import { HOUR_MS } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { ASSIGNED, kafka } from '../../src/index.ts';
import { modelOf, problemsIn, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { applicationsAt } from './applications-at.ts';

const ORDERS = '/brokers/topics/orders';
const json = (value: object) => ({ text: JSON.stringify(value) });
const sample = () => RecordedTree.read('kafka');
const state = (leader: number, isr: number[]) => json({ version: 1, leader, isr, leader_epoch: 4 });
const texts = async (tree: RecordedTree, nowMs = 0) =>
  (await problemsIn(kafka, tree, '/', nowMs)).map(({ texts: messages }) => messages.en.text);

const migrating = (brokerid: number, kraftControllerEpoch: number, offset: number) =>
  sample()
    .add('/controller', json({ version: 2, brokerid, kraftControllerEpoch }))
    .add('/migration', json({ version: 0, kraft_metadata_offset: offset }));

it('recognizes Kafka at / with its brokers and its controller', async () => {
  expect(await applicationsAt(sample(), '/')).toMatchObject([
    {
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
    expect(await applicationsAt(RecordedTree.read('kafka', root), root)).toMatchObject([
      { certainty: 'certain', facts: { brokers: 2 } },
    ]);
});

it('marks a registry without an epoch as a guess, and ignores other nodes named brokers', async () => {
  expect(await applicationsAt(sample().delete('/controller_epoch'), '/')).toMatchObject([
    { certainty: 'probable' },
  ]);
  expect(await applicationsAt(new RecordedTree({ '/brokers/anna': {} }), '/')).toEqual([]);
});

it('shows the endpoints, the epoch, and the replicas and ISR of each partition of a healthy Kafka', async () => {
  const tree = sample().add('/brokers/ids/2', json({ version: 1, host: 'old', port: 9_092, rack: 'eu-1' }));
  const model = await modelOf(kafka, tree, '/');
  expect(model.processes?.map(({ cells }) => cells)).toMatchObject([
    { endpoints: 'PLAINTEXT://127.0.0.1:28301', rack: { en: 'no rack set' } },
    { endpoints: 'old:9092', rack: 'eu-1' },
  ]);
  expect(kafka.texts.en.summary?.(model)).toBe('2 brokers are online. Broker 2 is the controller (epoch 1).');
  expect(model.units?.[1]).toMatchObject({
    name: 'orders',
    part: '1',
    cells: { replicas: '2, 1', isr: '2, 1', epoch: 0 },
  });
  expect(statusesOf(model)).toEqual({ 'orders 0': 'ok', 'orders 1': 'ok' });
  expect(await texts(tree)).toEqual([]);
});

it('distinguishes a missing controller from one that may not be read', async () => {
  expect(await texts(sample().delete('/controller'))).toEqual(['Kafka: there is no controller']);
  const hidden = sample().hide('/controller');
  expect((await modelOf(kafka, hidden, '/')).facts.controller).toEqual({ is: 'unknown' });
  expect(await texts(hidden)).toEqual([]);
});

it('reports replicas that are out of sync, and names a broker that is gone', async () => {
  const lagging = sample().add(`${ORDERS}/partitions/0/state`, state(1, [1]));
  expect(await texts(lagging)).toEqual(['Kafka: 1 partition has out-of-sync replicas']);
  const stopped = sample()
    .delete('/brokers/ids/1')
    .add(`${ORDERS}/partitions/0/state`, state(2, [2]));
  expect(await problemsIn(kafka, stopped, '/')).toMatchObject([
    {
      kind: 'copiesMissing',
      value: 2,
      texts: { en: { fix: expect.stringMatching(/are running \(broker 1\)/) } },
    },
  ]);
});

it('names the last broker that was in sync, and no other', async () => {
  const tree = sample()
    .add(ORDERS, json({ version: 3, partitions: { 0: [1, 7, 8] } }))
    .add(`${ORDERS}/partitions/0/state`, state(-1, [8]));
  expect(await problemsIn(kafka, tree, '/')).toMatchObject([
    {
      kind: 'unitsDown',
      level: 'now',
      texts: { en: { fix: expect.stringMatching(/need are running \(broker 8\)/) } },
    },
  ]);
});

it('proves from the assignment alone that a partition without a live broker is down', async () => {
  const tree = sample().add(ORDERS, json({ version: 3, partitions: { 0: [7, 8], 1: [1, 7] } }));
  const model = await kafka.read('/', {
    node: (path) => tree.node(path),
    names: (path) => tree.names(path),
    parts: (reader, paths) =>
      Promise.all(paths.map((path) => (Object.is(reader, ASSIGNED) ? reader.read(path, tree) : null))),
  });
  expect(statusesOf(model)).toEqual({ 'orders 0': 'noCopy', 'orders 1': 'unknown' });
});

it('does not count the replicas that a reassignment adds as missing', async () => {
  const partitions = { 0: [1, 2], 1: [2, 1] };
  const moving = () => sample().add(`${ORDERS}/partitions/0/state`, state(1, [1]));
  const current = moving().add(
    ORDERS,
    json({ version: 3, partitions, adding_replicas: { 0: [2] }, removing_replicas: { 0: [1] } }),
  );
  const plan = json({ version: 1, partitions: [{ topic: 'orders', partition: 0, replicas: [2] }] });
  const old = moving().add('/admin/reassign_partitions', plan);
  for (const [tree, note, name] of [
    [current, 'reassignment adds 2 and removes 1', 'reassignments'],
    [old, 'being reassigned to 2', 'reassign_partitions'],
  ] as const) {
    const { units, backlogs } = await modelOf(kafka, tree, '/');
    expect(units?.[0]?.note?.en).toBe(note);
    expect(backlogs).toContainEqual(expect.objectContaining({ name, waiting: 1 }));
    expect(await texts(tree, 48 * HOUR_MS)).toEqual([]);
  }
});

it('reports a topic that is being deleted only when the deletion is stuck', async () => {
  const tree = sample()
    .add('/admin/delete_topics/orders')
    .add(`${ORDERS}/partitions/0/state`, state(-1, [1]));
  expect((await modelOf(kafka, tree, '/')).units?.[0]).toMatchObject({
    needs: 'nothing',
    note: { en: 'being deleted' },
  });
  expect(await texts(tree, 60_000)).toEqual([]);
  expect(await texts(tree, 2 * HOUR_MS)).toEqual(['Kafka: delete_topics is stuck']);
});

it('says why a broker, a topic or a partition is unknown, and reports no problem', async () => {
  const tree = sample()
    .add('/brokers/ids/1', { text: '{"version":6}', session: '1' })
    .add('/brokers/topics/future', json({ version: 4, partitions: {} }))
    .hide(`${ORDERS}/partitions/0/state`)
    .delete(`${ORDERS}/partitions/1`);
  const model = await modelOf(kafka, tree, '/');
  expect(model.processes?.[0]?.cells?.endpoints).toMatchObject({ en: 'unknown format: {"version":6}' });
  expect(model.units?.map(({ note }) => note?.en)).toEqual([
    'unknown format',
    'not readable',
    'no state znode',
  ]);
  expect(Object.values(statusesOf(model))).toEqual(['unknown', 'unknown', 'unknown']);
  expect(await texts(tree)).toEqual([]);
});

it.each([
  ['a migration in progress', 3_000, 7, 120, { isKraft: true, isMigrationLeft: false }, /KAFKA-20488/],
  ['a prepared migration', 2, -1, -1, { isKraft: false, isMigrationLeft: false }, /been prepared/],
  [
    'a rollback that left /migration',
    2,
    -1,
    120,
    { isKraft: false, isMigrationLeft: true },
    /left .* behind/,
  ],
])('recognizes the KRaft state of %s', async (_, brokerid, epoch, offset, facts, said) => {
  const tree = migrating(brokerid, epoch, offset);
  const model = await modelOf(kafka, tree, '/');
  expect(model.facts).toMatchObject(facts);
  expect([...(model.notes ?? []).map(({ en }) => en), ...(await texts(tree))].join()).toMatch(said);
  expect((await modelOf(kafka, tree.hide('/controller'), '/')).facts.isMigrationLeft).toBe(false);
});

it('follows the ISR while brokers move to KRaft, and ignores it when all have moved', async () => {
  const tree = migrating(3_000, 7, 120).delete('/brokers/ids/1');
  expect(await texts(tree)).toEqual([]);
  tree.add(`${ORDERS}/partitions/0/state`, state(2, [2]));
  expect(await problemsIn(kafka, tree, '/')).toMatchObject([{ kind: 'copiesMissing', value: 1 }]);
  tree.delete('/brokers/ids/2').add('/admin/delete_topics/orders');
  expect(await texts(tree, 48 * HOUR_MS)).toEqual([]);
});

it('shares the copies of partitions with the same placement', async () => {
  const tree = sample()
    .add('/brokers/topics/other', json({ version: 3, partitions: { 0: [1, 2] } }))
    .add(
      '/brokers/topics/other/partitions/0/state',
      json({ version: 1, leader: 1, isr: [1, 2], leader_epoch: 0 }),
    );
  const { units = [] } = await modelOf(kafka, tree, '/');
  expect(units[2]?.copies).toHaveLength(2);
  expect(units[2]?.copies).toBe(units[0]?.copies);
});

it('escapes the name of a topic in the command that deletes it, which takes a regular expression', () => {
  expect(kafka.znodes.topic.command({ topic: 'orders.eu' })).toMatch(/--delete --topic 'orders\\\.eu'$/);
});

it('keeps one placement for all leader epochs of a partition', async () => {
  const unitAt = async (epoch: number) => {
    const path = `${ORDERS}/partitions/0/state`;
    const tree = sample().add(path, json({ version: 1, leader: 1, isr: [1, 2], leader_epoch: epoch }));
    return (await modelOf(kafka, tree, '/')).units?.find((unit) => unit.path === path);
  };
  const [before, after] = [await unitAt(7), await unitAt(8)];
  expect([before?.cells?.epoch, after?.cells?.epoch]).toEqual([7, 8]);
  expect(after?.copies).toBe(before?.copies);
});

it('says when a tree was created that no broker has ever registered, and does not offer to forget it', async () => {
  const tree = (childChanges: number) =>
    new RecordedTree({})
      .add('/brokers/topics')
      .add('/brokers/ids', { stat: { createdMs: HOUR_MS, childChanges } });
  const [found] = await problemsIn(kafka, tree(0), '/', HOUR_MS + 20_000);
  expect(found?.texts.en.text).toContain('no broker has ever registered');
  expect(found?.texts.en.evidence).toMatch(/created 20\ss ago/);
  expect(found?.texts.en.fix).not.toContain('Forget');
  for (const used of [tree(2), tree(0).add('/controller_epoch', { text: '1' })])
    expect(await texts(used)).toEqual(['Kafka: no broker is running']);
});
