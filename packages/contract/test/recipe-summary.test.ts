import { expect, it } from 'vitest';
import { withSummary } from '../src/applications/recipe-summary.ts';
import type { FoundRecipe, RecipeKind, RecipeParticipant, RecipeView } from '../src/applications/recipes.ts';

const listed = (kind: RecipeKind, path = '/a'): FoundRecipe => ({
  path,
  kind,
  confidence: 'certain',
  evidence: [],
  size: 3,
  summary: { by: 'lock-0', session: 's-0', sinceMs: 0, waiting: 2, perSecond: null },
});
const view = (facts: RecipeView['facts']): RecipeView => ({
  path: '/a',
  atMs: 9_000,
  as: null,
  confidence: 'certain',
  evidence: [],
  facts,
});
const participant = (number: number, heldSinceMs: number | null): RecipeParticipant => ({
  name: `lock-${number}`,
  path: `/a/lock-${number}`,
  number,
  session: `s-${number}`,
  sinceMs: 1_000,
  heldSinceMs,
  heldSinceKind: heldSinceMs === null ? null : 'seen',
  token: '0x1',
  access: null,
  watches: null,
  watchesHow: null,
  text: null,
});

const lock = (holders: RecipeParticipant[], total: number) =>
  view({ kind: 'lock', isReadWrite: false, next: [], herds: [], waiters: [], holders, total });

it('replaces the name, session and time of the previous holder of a listed lock', () => {
  expect(withSummary(listed('lock'), lock([participant(1, 2_000)], 4))).toMatchObject({
    size: 4,
    summary: { by: 'lock-1', session: 's-1', sinceMs: 2_000, waiting: 3, perSecond: null },
  });
});

it('lists a lock as free if its view has no holder', () => {
  expect(withSummary(listed('lock'), lock([], 0))).toMatchObject({
    size: 0,
    summary: { by: null, session: null, sinceMs: null, waiting: 0 },
  });
});

it('summarises a queue by its length, its oldest item and its growth', () => {
  const item = { name: 'qn-1', path: '/a/qn-1', number: 1, dataLength: 0, text: null };
  const queue = {
    kind: 'queue' as const,
    depth: 7,
    items: [{ ...item, sinceMs: 3_000, claimedBy: null, claimedSinceMs: null }],
    inPerSecond: 5,
    outPerSecond: 2,
    ratesOverMs: 10_000,
    claimsPath: null,
  };
  expect(withSummary(listed('queue'), view(queue))).toMatchObject({
    size: 7,
    summary: { sinceMs: 3_000, waiting: 7, perSecond: 3 },
  });
  expect(withSummary(listed('queue'), view({ ...queue, inPerSecond: null })).summary?.perSecond).toBeNull();
});

it('keeps a listed recipe unchanged without a view of its path and kind', () => {
  for (const recipe of [listed('lock', '/b'), listed('group')])
    for (const other of [lock([], 0), view({ kind: 'none' }), null])
      expect(withSummary(recipe, other)).toBe(recipe);
});

it('gives a range for a hold whose start is unknown, and marks a session behind its own lock', () => {
  const holder = { ...participant(1, 9_000), heldSinceKind: 'atLeast' } as const;
  const waiters = [{ ...participant(2, null), session: holder.session }];
  const facts = { kind: 'lock', isReadWrite: false, total: 2 } as const;
  const stuck = view({ ...facts, next: [], herds: [], holders: [holder], waiters });
  expect(withSummary(listed('lock'), stuck).summary).toMatchObject({
    earliestSinceMs: 1_000,
    sinceMs: 9_000,
    isBehindOwnLock: true,
  });
});
