import type { Recognised } from '@vivarium/applications';
import { RECIPE_SEARCH_NODES_MAX, type RecipeView } from '@vivarium/contract';
import type { LargeNode } from '@vivarium/observe';
import { basedOn, type Known } from '../../tree/index/known.ts';
import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { Demand, View } from '../../tree/index/view.ts';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import { RecipeMemory } from './recipe-memory.ts';
import type { RecipeReader } from './recipe-reader.ts';
import { type Searched, searchRecipes } from './search-recipes.ts';

/** Shortest time between two searches of a tree that changes, unless somebody asks for one, ms. */
const SEARCH_MS = 600_000;
/** Maximum number of znodes of a search while no page lists the recipes. */
const UNSEEN_NODES_MAX = 10_000;
/** Maximum number of locks and queues that are followed between two searches. The largest are chosen. */
const FOLLOWED_MAX = 100;
/** A page repeats its request, so its search rests in between: at least, and for each examined znode, ms. */
const PAGE_REST_MS = { least: 2_000, perZnode: 0.2 };

/** A queue of which only the number of items (`depth`) is known. */
export interface QueueDepth {
  readonly path: string;
  readonly facts: { readonly kind: 'queue'; readonly depth: number };
}

export interface Surveyed {
  /** Locks that are held. */
  readonly locks: RecipeView[];
  readonly queues: QueueDepth[];
  /** Znodes with large data or a long list of children, largest first. */
  readonly large: LargeNode[];
}

export interface RecipeSurveyDeps {
  readonly index: TreeIndex;
  readonly reader: RecipeReader;
  /** Size from which data or a list of children counts as large. */
  readonly largeBytes: number;
  readonly recognisedAt: (path: string) => Recognised | null;
  readonly wallMs: () => number;
}

/** The limited search for recipes, which pages and Health share while there is no replica. */
export class RecipeSurvey {
  readonly #wallMs: () => number;
  readonly #search: View<Searched>;
  readonly #followed: View<Surveyed>;
  #memories = new Map<string, RecipeMemory>();
  #large: Searched['large'] = [];
  #listedAtMs = Number.NEGATIVE_INFINITY;
  /** Whether the last search had the budget of a page. */
  #isWide = false;

  constructor({ index, reader, largeBytes, recognisedAt, wallMs }: RecipeSurveyDeps) {
    this.#wallMs = wallMs;
    const search = (tree: TreeReader): Promise<Searched> => {
      this.#isWide = Math.abs(wallMs() - this.#listedAtMs) < SEARCH_MS;
      return searchRecipes(tree, {
        nodesMax: this.#isWide ? RECIPE_SEARCH_NODES_MAX : UNSEEN_NODES_MAX,
        recognisedAt: (path) => recognisedAt(path) ?? this.#memories.get(path)?.recognised ?? null,
        largeBytes,
      });
    };
    const follow = async (tree: TreeReader): Promise<Surveyed> => {
      const sizes = await readSizes(tree, this.#large);
      const large = sizes.filter(({ bytes }) => bytes >= largeBytes).sort((a, b) => b.bytes - a.bytes);
      return { ...(await readLines(tree, reader, this.#memories)), large };
    };
    this.#search = index.view(search, { keptMs: SEARCH_MS });
    this.#followed = index.view(follow, { keptMs: SEARCH_MS });
  }

  /** Searches for a page that lists the recipes. */
  list(priority: Demand['priority']): Promise<Known<Searched>> {
    this.#listedAtMs = this.#wallMs();
    const { latest } = this.#search;
    if (!this.#isWide || !('value' in latest)) {
      this.#search.invalidate();
      return this.#search.read({ priority, pollMs: 0 });
    }
    const pauseMs = Math.max(PAGE_REST_MS.least, PAGE_REST_MS.perZnode * latest.value.found.looked);
    return this.#search.read({ priority, pauseMs, pollMs: pauseMs });
  }

  /** Reads the locks, queues and large znodes of the last search. With `isForced`, it searches first in any case. */
  async read(demand: Demand, isForced: boolean): Promise<Known<Surveyed>> {
    const searched = await this.#search.read(
      isForced ? demand : { ...demand, pauseMs: SEARCH_MS, pollMs: SEARCH_MS },
    );
    if (!('value' in searched)) return searched;
    this.#memories = memoriesOf(searched.value, this.#memories, this.#wallMs());
    this.#large = [
      ...new Map([...this.#stillLarge, ...searched.value.large].map((each) => [each.path, each])).values(),
    ];
    this.#followed.invalidate();
    return basedOn(await this.#followed.read(demand), searched);
  }

  /** A search with a smaller budget must not lose what a page's search has found. */
  get #stillLarge(): Searched['large'] {
    const { latest } = this.#followed;
    return this.#large.filter(
      ({ path }) => 'value' in latest && latest.value.large.some((each) => each.path === path),
    );
  }
}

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
  const lines: Omit<Surveyed, 'large'> = { locks: [], queues: [] };
  for (const [path, memory] of memories) {
    const depth = orNull(await tree.stat(path))?.numChildren ?? 0;
    const isQueue = memory.recognised?.kind === 'queue';
    const lock = !isQueue && depth > 0 ? await reader.read(tree, path, null, memory) : null;
    if (isQueue) lines.queues.push({ path, facts: { kind: 'queue', depth } });
    if (lock !== null) lines.locks.push(lock);
  }
  return lines;
}

/** Estimates the size of a list of children from their number, so that a long list is not requested again. */
async function readSizes(tree: TreeReader, large: Searched['large']): Promise<LargeNode[]> {
  const sizes: LargeNode[] = [];
  for (const { path, entryBytes } of large) {
    const stat = orNull(await tree.stat(path));
    if (stat === null) continue;
    sizes.push({ path, what: 'data', bytes: stat.dataLength });
    sizes.push({ path, what: 'children', bytes: Math.round(stat.numChildren * entryBytes) });
  }
  return sizes;
}
