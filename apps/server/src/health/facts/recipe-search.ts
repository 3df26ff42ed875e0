import { LARGE_ZNODE_SHARE, type RecipeView } from '@vivarium/contract';
import type { LargeNode } from '@vivarium/observe';
import { RecipeMemory } from '../../features/recipes/recipe-memory.ts';
import type { RecipeReader } from '../../features/recipes/recipe-reader.ts';
import { type Searched, searchRecipes } from '../../features/recipes/search-recipes.ts';
import { DEFAULT_MAX_BUFFER_BYTES } from '../../source/ensemble/quorum-observer.ts';
import { unlessFailed } from '../../tree/index/known.ts';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import type { Collector } from '../engine/collector.ts';
import { sayCommon } from '../engine/say.ts';
import { BACKGROUND_OFF, demandAt } from './indexed.ts';

/** Shortest time between two searches of a tree that changes, ms. */
const SEARCH_MS = 600_000;
/** Maximum number of znodes of a search. It is lower than on the Recipes page, because this search also runs at rest. */
const SEARCHED_MAX = 10_000;
/** Maximum number of locks and queues that are followed between two searches. The largest are chosen. */
const FOLLOWED_MAX = 100;

/** A queue of which only the number of items (`depth`) is known. */
export interface QueueDepth {
  readonly path: string;
  readonly facts: { readonly kind: 'queue'; readonly depth: number };
}

interface Followed {
  /** Locks that have more than one participant. */
  readonly locks: RecipeView[];
  readonly queues: QueueDepth[];
  /** Znodes with large data or a long list of children, largest first. */
  readonly large: LargeNode[];
}

/** Locks, queues and large znodes from a search of the index. Empty while there is a replica, which has them all. */
export const recipeSearch: Collector<Followed> = {
  name: 'recipe-search',
  cost: 'reads',
  open({ source: { transactions }, index, recipes }) {
    const largeBytes = LARGE_ZNODE_SHARE * (transactions.maxBufferBytes ?? DEFAULT_MAX_BUFFER_BYTES);
    let memories = new Map<string, RecipeMemory>();
    const recognisedAt = (path: string) => memories.get(path)?.recognised ?? null;
    const search = index.view((tree) =>
      searchRecipes(tree, { nodesMax: SEARCHED_MAX, recognisedAt, largeBytes }),
    );
    const followed = index.view(async (tree): Promise<Followed> => {
      const sizes = await readSizes(tree, unlessFailed(search.latest));
      const large = sizes.filter(({ bytes }) => bytes >= largeBytes).sort((a, b) => b.bytes - a.bytes);
      return { ...(await readLines(tree, recipes.reader, memories)), large };
    });
    return {
      everyMs: { rest: 120_000, watched: 30_000, hurried: 5_000 },
      async read({ nowMs, pace }) {
        if (transactions.replica() !== null) return { value: { locks: [], queues: [], large: [] } };
        const demand = demandAt(pace, index);
        if (demand === null) return BACKGROUND_OFF;
        const searched = await search.read({ ...demand, pauseMs: SEARCH_MS, pollMs: SEARCH_MS });
        memories = memoriesOf(unlessFailed(searched), memories, nowMs);
        followed.invalidate();
        return { value: unlessFailed(await followed.read(demand)), coverage: sayCommon((t) => t.surveyed) };
      },
    };
  },
};

function memoriesOf({ found }: Searched, before: ReadonlyMap<string, RecipeMemory>, nowMs: number) {
  const lines = found.recipes.filter(({ kind }) => kind === 'lock' || kind === 'queue');
  const largest = lines.sort((a, b) => b.size - a.size).slice(0, FOLLOWED_MAX);
  return new Map(
    largest.map((recipe) => {
      const memory = before.get(recipe.path) ?? new RecipeMemory(nowMs);
      memory.recognised = recipe;
      return [recipe.path, memory];
    }),
  );
}

async function readLines(
  tree: TreeReader,
  reader: RecipeReader,
  memories: ReadonlyMap<string, RecipeMemory>,
) {
  const lines: Omit<Followed, 'large'> = { locks: [], queues: [] };
  for (const [path, memory] of memories) {
    const depth = orNull(await tree.stat(path))?.numChildren ?? 0;
    const isQueue = memory.recognised?.kind === 'queue';
    const lock = !isQueue && depth > 1 ? await reader.read(tree, path, null, memory) : null;
    if (isQueue) lines.queues.push({ path, facts: { kind: 'queue', depth } });
    if (lock !== null) lines.locks.push(lock);
  }
  return lines;
}

/** Estimates the size of a list of children from their number, so that a long list is not requested again. */
async function readSizes(tree: TreeReader, { large }: Searched): Promise<LargeNode[]> {
  const sizes: LargeNode[] = [];
  for (const { path, entryBytes } of large) {
    const stat = orNull(await tree.stat(path));
    if (stat === null) continue;
    sizes.push({ path, what: 'data', bytes: stat.dataLength });
    sizes.push({ path, what: 'children', bytes: Math.round(stat.numChildren * entryBytes) });
  }
  return sizes;
}
