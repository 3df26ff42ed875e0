import { ZooKeeperError } from '@vivarium/client';
import type { Change } from '@vivarium/contract';
import { ErrorCode, isWithin } from '@vivarium/jute';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { RecipeReader } from '../../../src/features/recipes/recipe-reader.ts';
import { RecipeRegistry } from '../../../src/features/recipes/recipe-registry.ts';
import { StreamHub } from '../../../src/stream/hub.ts';
import { TreeIndex } from '../../../src/tree/index/tree-index.ts';
import type { Replica } from '../../../src/tree/replica.ts';
import { preferReplica, replicaTree } from '../../../src/tree/replica-tree.ts';

const DEEP_LOCK = '/a'.repeat(14);
let registry: RecipeRegistry;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'] });
});

afterEach(() => {
  registry.close();
  vi.useRealTimers();
});

/** Creates a `RecipeRegistry` for an external ensemble that has one lock. `asked` records the reads from its servers. */
function open(hasReplica: boolean, isCheapToQuery = false) {
  const ensemble = { hasReplica, holders: ['lock-0000000000'] };
  const names = (path: string) =>
    path === DEEP_LOCK ? [...ensemble.holders] : isWithin(path, DEEP_LOCK) ? [] : ['a'];
  const node = (path: string) => {
    const counts = {
      czxid: 1,
      version: 0,
      cversion: ensemble.holders.length || 1,
      dataLength: 0,
      numChildren: names(path).length,
    };
    return { isReadable: true, stat: { ...counts, ephemeralOwner: path.includes('lock-') ? 7n : 0n } };
  };
  const copy = { names, node, reaches: async () => true } as unknown as Replica;
  const asked = vi.fn(() => copy);
  const tree = replicaTree(asked);
  const replica = () => (ensemble.hasReplica ? copy : null);
  const wallMs = () => Date.now();
  const index = new TreeIndex({ tree: preferReplica(replica, tree), wallMs });
  const reader = new RecipeReader({ aliasOf: String, wallMs, endOf: () => null });
  const hub = new StreamHub(wallMs);
  registry = new RecipeRegistry({
    hub,
    index,
    reader,
    tree,
    replica,
    isCheapToQuery,
    owned: async () => [],
  });
  return { ensemble, index, asked, hub };
}

it('finds and reads the locks of a connected ensemble in its replica, for as long as there is one', async () => {
  const { ensemble, asked } = open(true);
  await vi.advanceTimersByTimeAsync(35_000);
  await vi.waitFor(() => expect(registry.latestBelow('/')).toMatchObject([{ path: DEEP_LOCK }]), 30_000);
  ensemble.hasReplica = false;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(registry.latestBelow('/')).toEqual([]);
  expect(asked).not.toHaveBeenCalled();
});

it('keeps the locks of a lost replica for Health until a search without it has replaced them', async () => {
  const { ensemble, asked } = open(true);
  await registry.survey({ priority: 'background' }, false);
  ensemble.hasReplica = false;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(registry.tracked).toMatchObject([{ recipe: { path: DEEP_LOCK } }]);
  expect(asked).not.toHaveBeenCalled();
  await registry.survey({ priority: 'background' }, false);
  expect(registry.tracked).toEqual([]);
});

it('waits 30 s before it repeats a background search that has failed', async () => {
  const { asked } = open(false, true);
  asked.mockImplementation(() => {
    throw new ZooKeeperError(ErrorCode.operationTimeout);
  });
  await vi.advanceTimersByTimeAsync(35_000);
  expect(asked).toHaveBeenCalled();
  asked.mockClear();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(asked).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(asked).toHaveBeenCalled();
});

it('searches the replica before its first answer to Health, and then names the age of that search', async () => {
  const { hub } = open(true);
  const survey = (isForced = false) => registry.survey({ priority: 'background' }, isForced);
  const searchedAtMs = Date.now();
  expect(await survey()).toMatchObject({ is: 'current' });
  expect(registry.tracked).toMatchObject([{ recipe: { path: DEEP_LOCK }, age: null }]);
  await vi.advanceTimersByTimeAsync(5_000);
  hub.publish({ kind: 'znode', change: 'created', path: '/other' } as Change);
  expect(await survey()).toMatchObject({ is: 'stale', sinceMs: searchedAtMs, overdueSinceMs: null });
  expect(await survey(true)).toMatchObject({ is: 'current' });
});

it('reads the recipes that a page has listed again for "Check now"', async () => {
  const { ensemble, index } = open(false);
  await registry.view(DEEP_LOCK, null);
  ensemble.holders.push('lock-0000000001');
  index.changed(`${DEEP_LOCK}/lock-0000000001`, true);
  await registry.survey({ priority: 'user', pollMs: 0 }, true);
  expect(registry.tracked).toMatchObject([{ recipe: { facts: { total: 2 } }, age: null }]);
});

it('does not search a connected ensemble for recipes in the background without a replica', async () => {
  const { asked } = open(false);
  await vi.advanceTimersByTimeAsync(35_000);
  expect(asked).not.toHaveBeenCalled();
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
  const { ensemble, index } = open(true);
  expect((await registry.found(null)).recipes).toMatchObject([{ size: 1 }]);
  await registry.view(DEEP_LOCK, null);
  index.changed(`${DEEP_LOCK}/${ensemble.holders.pop()}`, true);
  await registry.view(DEEP_LOCK, null);
  expect((await registry.found(null)).recipes).toMatchObject([
    { size: 0, summary: { by: null, waiting: 0 } },
  ]);
});
