import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { helix } from '../../src/index.ts';
import { modelOf, problemsIn, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';

const ROOT = '/shop';
const healthy = () => RecordedTree.exported('helix');
const record = (fields: object) => ({ text: JSON.stringify({ id: 'x', ...fields }) });
const statuses = async (tree: RecordedTree) => statusesOf(await modelOf(helix, tree, ROOT));
const problems = (tree: RecordedTree) => problemsIn(helix, tree, ROOT);

/** Adds the resource `films` with one partition, and its states in the external view if they are given. */
function withFilms(tree: RecordedTree, ideal: object, simple: object, states?: object): RecordedTree {
  const simpleFields = { STATE_MODEL_DEF_REF: 'OnlineOffline', REPLICAS: '2', ...simple };
  tree.add(`${ROOT}/IDEALSTATES/films`, record({ simpleFields, ...ideal }));
  return states ? tree.add(`${ROOT}/EXTERNALVIEW/films`, record({ mapFields: { p: states } })) : tree;
}
const BOTH = { localhost_1: 'ONLINE', localhost_2: 'ONLINE' };
const customized = (states?: object, simple: object = {}) =>
  withFilms(healthy(), { mapFields: { p: BOTH } }, { REBALANCE_MODE: 'CUSTOMIZED', ...simple }, states);

it('recognizes Helix by its folders', async () => {
  expect(await helix.recognise(ROOT, new Set((await healthy().names(ROOT)) as string[]))).toBe('certain');
  expect(await helix.recognise(ROOT, new Set(['CONTROLLER', 'CONFIGS']))).toBeNull();
});

it('reads the participants, the controller and the partitions of a healthy cluster', async () => {
  const model = await modelOf(helix, healthy(), ROOT);
  expect(model.processes?.map(({ role, name, state }) => `${role} ${name} ${state}`)).toEqual([
    'participant localhost_1 live',
    'participant localhost_2 live',
    'helixController controller live',
  ]);
  expect(model.units?.[0]).toMatchObject({
    name: 'books',
    part: 'books_0',
    copies: [{ process: 'localhost_2', state: 'leader' }, { state: 'working' }],
  });
  expect(Object.values(statusesOf(model))).toEqual(['ok', 'ok', 'ok', 'ok']);
  expect(await problems(healthy())).toEqual([]);
});

it('reports the missing controller, and does not believe the frozen view about a dead master', async () => {
  expect(
    await problemsIn(helix, RecordedTree.exported('helix-no-controller', '/prod'), '/prod/shop'),
  ).toMatchObject([
    { kind: 'noLeader', level: 'now' },
    {
      kind: 'unitsDown',
      value: 2,
      texts: { en: { fix: expect.stringMatching(/^Check that a controller is running/) } },
    },
    { kind: 'copiesMissing', value: 2 },
  ]);
});

it('does not believe the frozen view about a participant that has restarted', async () => {
  const tree = healthy().delete(`${ROOT}/CONTROLLER/LEADER`);
  expect(await statuses(tree)).toMatchObject({ 'books books_1': 'ok' });
  tree.add(`${ROOT}/LIVEINSTANCES/localhost_1`, {
    ...record({ simpleFields: { SESSION_ID: 'a1' } }),
    session: '9',
  });
  expect(await statuses(tree)).toMatchObject({ 'books books_0': 'degraded', 'books books_1': 'noLeader' });
});

it('names the command that resets a replica in ERROR, with the chroot', async () => {
  const tree = customized({ ...BOTH, localhost_2: 'ERROR' }).move(ROOT, '/prod/shop');
  expect(await problemsIn(helix, tree, '/prod/shop')).toMatchObject([
    {
      kind: 'copiesMissing',
      copy: 'helix-admin.sh --zkSvr ZOOKEEPER:2181/prod --listResourceInfo shop films',
    },
  ]);
});

it('finds nothing wrong with resources that are new, disabled, jobs, or on a disabled participant', async () => {
  const disabled = record({ simpleFields: { HELIX_ENABLED: 'false' } });
  const offline = { localhost_1: 'ONLINE', localhost_2: 'OFFLINE' };
  for (const tree of [
    customized(),
    customized({ localhost_1: 'OFFLINE' }, { HELIX_ENABLED: 'false' }),
    customized({ localhost_1: 'ERROR' }, { STATE_MODEL_DEF_REF: 'Task' }),
    customized(offline)
      .delete(`${ROOT}/IDEALSTATES/books`)
      .add(`${ROOT}/CONFIGS/PARTICIPANT/localhost_2`, disabled),
    customized(offline).hide(`${ROOT}/CONFIGS/PARTICIPANT/localhost_2`),
    customized(offline).hide(`${ROOT}/EXTERNALVIEW/films`),
  ])
    expect(await problems(tree)).toEqual([]);
});

it('counts the replicas that the controller places against the wanted number', async () => {
  const auto = (states: object) =>
    withFilms(healthy(), { listFields: { p: [] } }, { REBALANCE_MODE: 'FULL_AUTO' }, states);
  expect(await statuses(auto(BOTH))).toMatchObject({ 'films p': 'ok' });
  expect(await statuses(auto({ localhost_1: 'ONLINE' }))).toMatchObject({ 'films p': 'degraded' });
});

it('reads a compressed view', async () => {
  const base64 = gzipSync(record({ mapFields: { p: BOTH } }).text).toString('base64');
  expect(await statuses(customized().add(`${ROOT}/EXTERNALVIEW/films`, { base64 }))).toMatchObject({
    'films p': 'ok',
  });
});

it.each([
  ['PAUSE', 'the cluster is paused'],
  ['MAINTENANCE', 'the cluster is in maintenance mode'],
])('reports the signal %s', async (signal, text) => {
  expect(await problems(healthy().add(`${ROOT}/CONTROLLER/${signal}`))).toMatchObject([
    {
      kind: 'failoverOff',
      copy: `get ${ROOT}/CONTROLLER/${signal}`,
      texts: { en: { text: expect.stringContaining(text) } },
    },
  ]);
});
