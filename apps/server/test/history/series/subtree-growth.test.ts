import { mkdtemp, readFile, readlink, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HOUR_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { growthOf, SubtreeGrowth } from '../../../src/history/series/subtree-growth.ts';
import { onFileProblem } from '../../../src/storage/files/data-file.ts';
import { SteppedClock } from './stepped-clock.ts';

let dir: string;
let clock: SteppedClock;
let logged: string[];
/** Number of nodes in each subtree. */
let tree: Record<string, number>;

const counts = {
  ready: async () => undefined,
  of: (path: string) => ({
    nodes: tree[path] ?? 0,
    dataBytes: 10 * (tree[path] ?? 0),
    ephemerals: 0,
    children: 1,
    isClosed: false,
  }),
  largestBelow: (path: string) =>
    Object.keys(tree).filter((each) => each.slice(0, each.lastIndexOf('/')) === (path === '/' ? '' : path)),
};
const open = (isTapped = true) =>
  SubtreeGrowth.open({
    dir,
    clock,
    counts: () => (isTapped ? counts : null),
    log: (text) => logged.push(text),
  });

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-growth-'));
  clock = new SteppedClock();
  logged = [];
  tree = { '/app': 100, '/app/locks': 50, '/app/config': 50, '/other': 30 };
});
afterEach(() => rm(dir, { recursive: true }));

/** Advances the clock hour by hour, and waits each time until the file is written. */
async function pass(growth: SubtreeGrowth, hours: number, each: () => void = () => undefined): Promise<void> {
  for (let hour = 0; hour < hours; hour += 1) {
    clock.pass(HOUR_MS);
    each();
    await growth.settled();
  }
}

it('names the part of the tree that grows, per day, also after a restart', async () => {
  const growth = await open();
  expect((await growth.view()).subtrees).toBeNull();
  await pass(growth, 30, () => {
    for (const path of ['/app', '/app/locks']) tree[path] = (tree[path] ?? 0) + 10;
  });
  await growth.close();
  const again = await open();
  const { subtrees, sinceMs } = await again.view();
  expect(clock.wallMs() - (sinceMs ?? 0)).toBeLessThanOrEqual(25 * HOUR_MS);
  expect(subtrees?.map(({ path }) => path)).toEqual(['/app/locks']);
  expect(subtrees?.[0]?.nodesPerDay).toBeGreaterThan(220);
  expect(subtrees?.[0]?.nodesPerDay).toBeLessThan(260);
  await again.close();
});

it('knows nothing without a tap', async () => {
  const growth = await open(false);
  await pass(growth, 3);
  expect(await growth.view()).toEqual({ sinceMs: null, subtrees: null });
  await growth.close();
});

it('sets a file aside that it cannot read', async () => {
  await writeFile(join(dir, 'subtrees.json'), '{"version":1,"records":[{"atMs":"x"}]}');
  onTestFinished(onFileProblem(dir, ({ message }) => logged.push(message)));
  const growth = await open();
  await pass(growth, 1);
  await growth.close();
  expect(logged).toEqual([expect.stringMatching(/is corrupt.*subtrees\.json\.unreadable/)]);
  expect(await readFile(join(dir, 'subtrees.json.unreadable'), 'utf8')).toContain('"x"');
});

it('keeps the history during a read error, and continues it afterwards', {
  tags: ['needs-posix'],
}, async () => {
  const file = join(dir, 'subtrees.json');
  const first = { atMs: clock.wallMs(), sizes: {} };
  await writeFile(`${file}.good`, JSON.stringify({ version: 1, records: [first] }));
  // Make the file a symlink to itself. Not even root can read such a link, but a write could still replace it.
  await symlink(file, file);
  onTestFinished(onFileProblem(dir, ({ message }) => logged.push(message)));
  const growth = await open();
  await pass(growth, 1);
  expect(await readlink(file)).toBe(file);
  expect(logged).toEqual([expect.stringContaining('ELOOP')]);
  await rename(`${file}.good`, file);
  await pass(growth, 1);
  await growth.close();
  expect(JSON.parse(await readFile(file, 'utf8')).records).toEqual([first, expect.anything()]);
});

/** Returns `[znodes, bytes]` by path for `count` child subtrees of `parent`. Each subtree has 1,000 znodes. */
const childrenOf = (parent: string, count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`${parent}/n${i}`, [1000, 0] as const]));

it('counts only the certain growth of a subtree that was too small for the earlier record', () => {
  expect(growthOf(childrenOf('', 16), { '/late': [1010, 2020], '/late/part': [900, 0] }, 1)).toEqual([
    { path: '/late', nodes: 1010, nodesPerDay: 10, bytesPerDay: 20 },
  ]);
});

it('reports no growth below a subtree that the earlier record did not descend into', () => {
  const top = childrenOf('', 10);
  const before = Object.assign({}, top, ...Object.keys(top).map((path) => childrenOf(path, 10)));
  expect(growthOf(before, { '/n9/n9/deep': [900, 0] }, 1)).toEqual([]);
});

it.each(['/new', '/n0/new', '/new/part'])('counts the new subtree %s from zero', (path) => {
  expect(growthOf(childrenOf('', 3), { [path]: [50, 100] }, 1)).toEqual([
    { path, nodes: 50, nodesPerDay: 50, bytesPerDay: 100 },
  ]);
});
