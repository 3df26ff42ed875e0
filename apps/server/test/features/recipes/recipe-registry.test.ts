import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { RecipeReader } from '../../../src/features/recipes/recipe-reader.ts';
import { RecipeRegistry } from '../../../src/features/recipes/recipe-registry.ts';
import type { Hub } from '../../../src/stream/hub.ts';

const DEEP_LOCK = '/a'.repeat(14);
const hub = { nowMs: 0, follow: () => () => undefined, followedRecipes: () => [] } as unknown as Hub;
let registry: RecipeRegistry;

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  registry.close();
  vi.useRealTimers();
});

/**
 * Creates a `RecipeRegistry` for an external ensemble that has one lock. Returns the two mock readers: `ensemble` reads
 * from the servers, and `replica` reads from the dashboard's copy of the tree.
 */
function open(hasReplica: boolean) {
  const reader = () => ({
    hasReplica,
    examine: vi.fn(async (path: string) => ({
      names: ['a'],
      stat: { ephemeralOwner: 0n },
      recognised: path === DEEP_LOCK ? { kind: 'lock', confidence: 'certain', evidence: [] } : null,
    })),
    read: vi.fn(async (path: string) => ({ path, facts: { kind: 'lock', holders: [], total: 0 } })),
  });
  const [ensemble, replica] = [reader(), reader()];
  registry = new RecipeRegistry(
    hub,
    ensemble as unknown as RecipeReader,
    async () => [],
    replica as unknown as RecipeReader,
  );
  return { ensemble, replica };
}

it('finds and reads the locks of a connected ensemble in its replica, for as long as there is one', async () => {
  const { ensemble, replica } = open(true);
  await vi.advanceTimersByTimeAsync(35_000);
  expect(registry.latestBelow('/')).toMatchObject([{ path: DEEP_LOCK }]);
  replica.hasReplica = false;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(registry.latestBelow('/')).toEqual([]);
  expect(ensemble.examine).not.toHaveBeenCalled();
  expect(ensemble.read).not.toHaveBeenCalled();
});

it('does not search a connected ensemble for recipes in the background without a replica', async () => {
  const { ensemble, replica } = open(false);
  await vi.advanceTimersByTimeAsync(35_000);
  for (const { examine } of [ensemble, replica]) expect(examine).not.toHaveBeenCalled();
});

it('marks a recipe search that stops at the depth limit as partial, and scans all levels on request', async () => {
  open(false);
  expect(await registry.found(null)).toMatchObject({ recipes: [], isPartial: true });
  expect(await registry.found(null, true)).toMatchObject({
    recipes: [{ path: DEEP_LOCK }],
    isPartial: false,
  });
});

it('lists a recipe with the size of its latest read, not of the cached search', async () => {
  open(true);
  expect((await registry.found(null)).recipes).toMatchObject([{ size: 1 }]);
  await vi.advanceTimersByTimeAsync(500);
  expect((await registry.found(null)).recipes).toMatchObject([
    { size: 0, summary: { by: null, waiting: 0 } },
  ]);
});
