import { expect, it } from 'vitest';
import { groupFacts, queueFacts } from '../../../src/features/recipes/member-facts.ts';
import { RecipeMemory } from '../../../src/features/recipes/recipe-memory.ts';
import { NO_STAT } from '../../../src/writes/jobs/read-subtree.ts';

const reign = (token: string, fromMs: number) => ({
  name: token,
  path: `/e/${token}`,
  text: null,
  session: null,
  token,
  fromMs,
  fromKind: 'seen' as const,
});

it('recipe memory reports since when a lock is held, and whether it observed the start', () => {
  const memory = new RecipeMemory(100);
  expect(memory.holding(['a'], 100).get('a')).toEqual({ sinceMs: 100, kind: 'atLeast' });
  expect(memory.holding(['a'], 200).get('a')).toEqual({ sinceMs: 100, kind: 'atLeast' });
  expect(memory.holding(['b'], 300).get('b')).toEqual({ sinceMs: 300, kind: 'seen' });
  expect(memory.holding(['a'], 400).get('a')).toEqual({ sinceMs: 400, kind: 'seen' });
});

it('recipe memory keeps all leaders, with the gaps between them', () => {
  const memory = new RecipeMemory(0);
  memory.reign(reign('0x1', 0), 0);
  memory.reign(reign('0x1', 0), 10);
  memory.reign(null, 20);
  const lineage = memory.reign(reign('0x2', 30), 30);
  expect(lineage.map(({ token, fromMs, toMs }) => [token, fromMs, toMs])).toEqual([
    ['0x1', 0, 20],
    ['0x2', 30, null],
  ]);
  for (let index = 3; index < 300; index += 1) memory.reign(reign(`0x${index}`, index), index);
  expect(memory.reign(null, 300)).toHaveLength(100);
});

it('recipe memory adds how a leader’s time ended when that becomes known soon afterwards', () => {
  const memory = new RecipeMemory(0);
  memory.reign(reign('0x1', 0), 0);
  memory.reign(null, 20);
  const end = { how: 'expired' as const, by: null };
  expect(memory.reign(null, 40, () => end)[0]?.end).toEqual(end);
  memory.reign(reign('0x2', 50), 50);
  memory.reign(null, 60);
  expect(memory.reign(null, 100_000, () => end)[1]?.end).toBeNull();
});

it('recipe memory lists members that joined and left since the first read', () => {
  const memory = new RecipeMemory(0);
  expect(memory.moves(new Set(['a']), 0)).toEqual([]);
  expect(memory.moves(new Set(['b']), 5)).toEqual([
    { atMs: 5, id: 'a', what: 'left' },
    { atMs: 5, id: 'b', what: 'joined' },
  ]);
});

it('recipe memory computes rates from the cversion, and starts again for a recreated node', () => {
  const memory = new RecipeMemory(0);
  expect(memory.rates(10, 4, 0)).toBeNull();
  expect(memory.rates(20, 6, 2_000)).toEqual({ in: 3, out: 2, overMs: 2_000 });
  expect(memory.rates(20, 6, 60_000)).toMatchObject({ in: 0, out: 0 });
  expect(memory.rates(2, 2, 61_000)).toBeNull();
});

it.each([
  [0, 5],
  [1, null],
])('a queue on ClickHouse Keeper whose item has version %i has the rate %s', (version, rate) => {
  const memory = new RecipeMemory(0);
  const name = 'qn-0000000000';
  const nodes = new Map([[name, { name, path: `/q/${name}`, stat: { ...NO_STAT, version }, data: null }]]);
  const read = (cversion: number, nowMs: number) => {
    const stat = { ...NO_STAT, cversion, numChildren: 1, isKeeper: true } as const;
    return queueFacts({ stat, names: [name], nodes, claims: null }, memory, nowMs, String);
  };
  read(1, 0);
  expect(read(21, 2_000).inPerSecond).toBe(rate);
});

it('does not count a persistent child as a member of a group', () => {
  const nodes = new Map(
    Object.entries({ config: 0n, worker: 7n }).map(([name, ephemeralOwner]) => [
      name,
      { name, path: `/g/${name}`, stat: { ...NO_STAT, ephemeralOwner } as typeof NO_STAT, data: null },
    ]),
  );
  const facts = groupFacts([...nodes.keys()], nodes, new RecipeMemory(0), 0, String);
  expect(facts).toMatchObject({ total: 1, members: [{ id: 'worker', session: '7' }] });
});
