import { readdirSync } from 'node:fs';
import { ZooKeeper } from '@vivarium/client';
import type { FoundNodes, ListingRows, ListingView, Match } from '@vivarium/contract';
import { decodedName, nameMatcher, nameOf, parentOf } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { RecordedTree } from '../../../../packages/applications/test/recorded-tree.ts';
import { Asker } from '../asker.ts';
import { startTestDashboard, type TestDashboard } from '../dashboard.ts';
import { seeded } from '../seeded.ts';

const TREES = new URL('../../../../packages/applications/test/trees/', import.meta.url);
const recorded = readdirSync(TREES)
  .filter((file) => file.endsWith('.json'))
  .flatMap((file) => RecordedTree.read(file.slice(0, -5), `/${file}`).paths.slice(1));
const shown = (path: string): string => decodedName(nameOf(path)) ?? nameOf(path);
const draw = seeded(1);

/** Returns what a user may type for a znode: its stored name, its shown name in upper case, and a shortened label. */
function textsFor(path: string): string[] {
  const name = shown(path);
  const cut = 1 + draw(name.length);
  return [nameOf(path), name.toUpperCase(), `${name.slice(0, cut)}…${name.slice(cut + draw(20))}`];
}

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard({ isTheirs: true });
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
  await Promise.all(recorded.map((path) => other.create(path)));
});
afterAll(async () => {
  await other.close();
  await page.close();
});

const find = async (name: string) => (await asker.post('/api/tree/find', { name })).json<FoundNodes>();

it('matches each recorded name, and gives the tap’s search a clue that the stored name contains', () => {
  expect(recorded.length).toBeGreaterThan(200);
  const wrong: object[] = [];
  for (const path of recorded)
    for (const text of textsFor(path))
      for (const { matches, clues } of [
        nameMatcher(text),
        nameMatcher(text, { as: 'text', matchCase: false }),
      ]) {
        const hasClue = clues.some((clue) => nameOf(path).toLowerCase().includes(clue.toLowerCase()));
        const [isMatched, matchesOther] = [matches(nameOf(path)), matches('无关')];
        if (!isMatched || !hasClue || matchesOther) wrong.push({ text, isMatched, hasClue, matchesOther });
      }
  expect(wrong).toEqual([]);
});

it('finds each encoded name and a sample of the others in the palette, in Children and in Search', async () => {
  const sample = recorded.filter(
    (path) => shown(path) !== nameOf(path) || (shown(path).length > 12 && draw(12) === 0),
  );
  for (const path of sample) {
    const under = parentOf(path);
    const opened = await asker.get(`/api/children/listing?few=true&path=${encodeURIComponent(under)}`);
    const listing = opened.json<ListingView>().id;
    for (const text of [shown(path), nameOf(path).slice(0, 1_000)]) {
      expect((await find(text)).paths).toContain(path);
      const rows = await asker.get(`/api/children/rows?listing=${listing}&text=${encodeURIComponent(text)}`);
      expect(rows.json<ListingRows>().rows.map(({ name }) => name)).toContain(nameOf(path));
    }
    const search = { under, query: shown(path), in: ['name'], as: 'text', matchCase: true };
    const { id } = await asker.run('/api/bulk/search', search);
    expect((await asker.items(id)).map((item) => item.path)).toContain(path);
  }
});

it('finds a znode as soon as it is created, and stops offering it when it is deleted', async () => {
  expect(await find('just-made')).toEqual({ paths: [], isComplete: true });
  await asker.post('/api/tree/create', {
    path: '/just-made',
    data: '',
    kind: 'persistent',
    guard: { reviewed: true },
  });
  expect((await find('just-made')).paths).toEqual(['/just-made']);
  await other.delete('/just-made');
  // The answer to this read follows the event of the delete.
  await asker.get('/api/tree/node?path=/');
  expect((await find('just-made')).paths).toEqual([]);
});

it('counts all matching names below a path, however few it lists', async () => {
  const under = '/kafka.json';
  const all = recorded.filter((path) => `${path}/`.startsWith(`${under}/`) && /e/i.test(nameOf(path)));
  const found = (await asker.post('/api/tree/find', { name: 'e', under, limit: 3 })).json<FoundNodes>();
  expect([found.paths.length, found.total, found.isComplete]).toEqual([3, all.length, false]);
});

it('finds among single znodes exactly what the search job finds', async () => {
  const word = (): string => ['db1', 'DB1', 'db10', '配置', 'x db1'][draw(5)] ?? '';
  const paths = Array.from({ length: 20 }, (_, index) => `/same/${index}-${word()}`);
  await Promise.all([other.create('/same'), ...paths.map((path) => other.create(path, word()))]);
  for (const as of ['text', 'exact', 'glob'])
    for (const where of [['name'], ['data'], ['name', 'data']]) {
      const query = as === 'glob' ? `*${word()}` : word();
      const search = { under: '/same', query, in: where, as, matchCase: draw(2) === 0 };
      const items = await asker.items((await asker.run('/api/bulk/search', search)).id);
      const sent = await asker.post('/api/tree/matches', { ...search, paths: [...paths, '/same/db1'] });
      const byPath = (hits: readonly { path: string; what: string }[]) =>
        new Map(hits.map(({ path, what }) => [path, what]));
      expect(byPath(sent.json<{ matches: Match[] }>().matches)).toEqual(byPath(items));
    }
});
