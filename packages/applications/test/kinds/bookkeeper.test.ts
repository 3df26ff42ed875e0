import { expect, it } from 'vitest';
import { bookkeeper } from '../../src/index.ts';
import { modelOf, problemsIn } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { applicationsAt } from './applications-at.ts';

const ROOT = '/ledgers';
const MARKS = `${ROOT}/underreplication/ledgers`;
const [FIRST, SECOND] = ['127.0.0.1:26801', '127.0.0.1:26802'];
const healthy = () => RecordedTree.exported('bookkeeper');
const problems = (tree: RecordedTree) => problemsIn(bookkeeper, tree, ROOT);

it('recognizes BookKeeper without Pulsar', async () => {
  expect(await applicationsAt(RecordedTree.read('bookkeeper'), ROOT)).toMatchObject([
    {
      certainty: 'certain',
      facts: { kind: 'bookkeeper', bookies: 2, readOnly: 0 },
      clients: [{ role: 'bookie', name: 'bookie-1:31811' }, { name: 'bookie-2:31812' }],
    },
  ]);
});

it('finds nothing wrong with a healthy BookKeeper, with or without automatic recovery', async () => {
  expect((await modelOf(bookkeeper, healthy(), ROOT)).leaders).toMatchObject([{ holder: { by: FIRST } }]);
  expect(await problems(healthy())).toEqual([]);
  expect(await problems(RecordedTree.read('bookkeeper'))).toEqual([]);
});

it('reports under-replicated ledgers, and names the bookie to start', async () => {
  const tree = RecordedTree.exported('bookkeeper-underreplicated', '/prod');
  expect(await problemsIn(bookkeeper, tree, '/prod/ledgers')).toMatchObject([
    {
      level: 'soon',
      texts: {
        en: {
          text: expect.stringMatching(/1 ledger is under-replicated/),
          fix: expect.stringContaining(`(${SECOND}) are running.`),
        },
      },
    },
  ]);
});

it('counts many marks from their folders, and does not count folders that are left empty', async () => {
  const tree = healthy().add(`${MARKS}/0000/0000/0000/0000`);
  expect(await problems(tree)).toEqual([]);
  for (let id = 1; id <= 300; id += 1)
    tree.add(`${MARKS}/0000/0000/000${id % 2}/${String(id).padStart(4, '0')}/urL${id}`);
  expect(await problems(tree)).toMatchObject([{ value: 300 }]);
});

it('gives only advice about a bookie that is down if recovery has nothing to do', async () => {
  const tree = healthy().delete(`${ROOT}/available/${SECOND}`);
  expect(await problems(tree)).toMatchObject([
    { level: 'advice', copy: expect.stringContaining('listunderreplicated') },
  ]);
  expect(await problems(tree.add(`${ROOT}/underreplication/disable`))).toMatchObject([
    { kind: 'failoverOff' },
    { kind: 'own', level: 'soon' },
  ]);
});

it('reports read-only bookies only when none accepts writes', async () => {
  const tree = healthy().move(`${ROOT}/available/${FIRST}`, `${ROOT}/available/readonly/${FIRST}`);
  expect(await problems(tree)).toEqual([]);
  tree.move(`${ROOT}/available/${SECOND}`, `${ROOT}/available/readonly/${SECOND}`);
  expect(await problems(tree)).toMatchObject([{ key: 'no-writable-bookie', level: 'now' }]);
});

it('reports one problem when all bookies are gone, and none if they may not be listed', async () => {
  const tree = RecordedTree.read('bookkeeper');
  expect(await problems(RecordedTree.read('bookkeeper').hide(`${ROOT}/available`))).toEqual([]);
  tree.delete(`${ROOT}/available/bookie-1:31811`).delete(`${ROOT}/available/bookie-2:31812`);
  expect(await problems(tree)).toMatchObject([{ kind: 'gone' }]);
});
