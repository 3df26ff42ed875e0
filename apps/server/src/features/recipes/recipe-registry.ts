import {
  type Change,
  type FollowedRecipe,
  type FoundRecipe,
  type FoundRecipes,
  RECIPE_KINDS,
  type RecipeKind,
  type RecipeView,
  withSummary,
} from '@vivarium/contract';
import { isWithin, parentOrNull } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { Cached } from '../../base/cached.ts';
import { refuse } from '../../base/faults.ts';
import type { Hub } from '../../stream/hub.ts';
import { CLAIM_SUFFIXES, isIdleLine } from './claims-path.ts';
import { RecipeMemory } from './recipe-memory.ts';
import type { RecipeReader } from './recipe-reader.ts';
import { RecipeSurvey } from './recipe-survey.ts';
import { isInternal, searchRecipes } from './search-recipes.ts';

/** Shortest time between two reads of a recipe, ms. */
const READ_MS = 250;
/**
 * Refresh interval for the recipes that a page shows, ms. The refresh is needed because rates, such as a queue's items
 * per second, decay even while no znode changes.
 */
const REFRESH_MS = 2_000;
/** Shortest time between two background searches, ms. A search runs only if the tree has changed. */
const SEARCH_MS = 30_000;
/** Shortest time for which search results are reused, ms. */
const FOUND_FOR_MS = 2_000;
/** The result of a recipe search is cached for this many times as long as the search took, to keep the load low. */
const REST = 5;
/** Maximum number of recipes whose history is kept in memory. */
const REMEMBERED_MAX = 500;

/** A tracked recipe, which is reread whenever its znodes change. */
interface Remembered {
  readonly recipe: FollowedRecipe;
  readonly memory: RecipeMemory;
  /** Reader for this recipe: the background reader at first, the regular one once a user requests the recipe. */
  reader: RecipeReader;
  /** Latest state of the recipe; null before the first read. */
  view: RecipeView | null;
}

const keyOf = ({ path, as }: FollowedRecipe): string => `${as ?? ''} ${path}`;

/**
 * Finds recipes by the layout of their znodes, reads them on request, and sends changes to the pages that show them.
 * Once a recipe was found or requested, it is reread after each change, so that its history has no gaps.
 *
 * On an embedded ensemble, the search for recipes begins at startup. On an external ensemble, only the local replica is
 * read until a user opens a recipe page.
 */
export class RecipeRegistry {
  readonly #hub: Hub;
  readonly #reader: RecipeReader;
  /** Returns the root paths of the subtrees that belong to recognised applications, such as Kafka. */
  readonly #owned: () => Promise<readonly string[]>;
  readonly #memories = new Map<string, Remembered>();
  readonly #dirty = new Set<string>();
  readonly #unfollow: () => void;
  /** Cached search results: `all` for the whole tree, `some` for a size-limited search. */
  readonly #found: { readonly all: Cached<FoundRecipes>; readonly some: Cached<FoundRecipes> };
  #reading: ReturnType<typeof setTimeout> | undefined;
  readonly #refreshing: ReturnType<typeof setInterval>;
  #isReading = false;
  /** Whether znodes outside the known recipes were created or deleted since the last search for recipes. */
  #isOverlooked = true;
  readonly #searching: ReturnType<typeof setInterval>;

  /**
   * @param background reader for the recipes that no user has requested. For an embedded ensemble, it is the same as
   * `reader`. For an external ensemble, it reads only the local copy of the tree.
   */
  constructor(
    hub: Hub,
    reader: RecipeReader,
    owned: () => Promise<readonly string[]>,
    background: RecipeReader,
  ) {
    this.#owned = owned;
    this.#hub = hub;
    this.#reader = reader;
    const keptMs = (tookMs: number) => Math.max(FOUND_FOR_MS, REST * tookMs);
    const search = (by: RecipeReader, isAll: boolean) =>
      new Cached({ keptMs, nowMs: () => hub.nowMs, read: () => this.#search(by, isAll || by.hasReplica) });
    this.#found = { all: search(reader, true), some: search(reader, false) };
    const unrequested = background === reader ? this.#found.some : search(background, true);
    this.#refreshing = setInterval(() => this.refresh(), REFRESH_MS);
    this.#searching = setInterval(() => {
      // Reread the recipes whose reader uses the local copy of the tree. They were last read right after a watch event,
      // when the copy may not have contained the change yet.
      for (const [key, known] of this.#memories) if (known.reader !== reader) this.#dirty.add(key);
      if (!this.#isOverlooked || !this.#canRead(background)) return;
      Promise.all([unrequested.get(), owned()]).catch(() => {
        this.#isOverlooked = true;
      });
    }, SEARCH_MS);
    this.#unfollow = hub.follow((changes) => this.#follow(changes));
  }

  /** Rereads and sends the recipes that pages show. Called periodically, and when a page subscribes to a recipe. */
  refresh(): void {
    for (const recipe of this.#hub.followedRecipes()) {
      this.#remember(recipe);
      this.#dirty.add(keyOf(recipe));
    }
    this.#schedule();
  }

  /** Returns the current state of a recipe. @throws NONODE, and the errors of a read */
  async view(path: string, as: RecipeKind | null): Promise<RecipeView> {
    const recipe = { path, as };
    const view = await this.#reader.read(path, as, this.#remember(recipe));
    if (view !== null) return view;
    this.#memories.delete(keyOf(recipe));
    throw refuse('NONODE');
  }

  /** Returns the last known state of each recognized recipe at and below a path. Sends no requests. */
  latestBelow(path: string): RecipeView[] {
    const views: RecipeView[] = [];
    for (const { recipe, view } of this.#memories.values())
      if (recipe.as === null && view !== null && view.facts.kind !== 'none' && isWithin(recipe.path, path))
        views.push(view);
    return views;
  }

  /** Searches for recipes of `kind` (null: any kind). With `isAll`, searches the whole tree, however large it is. */
  async found(kind: RecipeKind | null, isAll = false): Promise<FoundRecipes> {
    const search = isAll ? this.#found.all : this.#found.some;
    const [{ recipes, ...rest }, owned] = await Promise.all([search.get(), this.#owned()]);
    const wanted = recipes.filter(
      (recipe) => (kind === null || recipe.kind === kind) && !isInternal(recipe, owned),
    );
    return { ...rest, recipes: wanted.map((recipe) => this.#summarised(recipe)) };
  }

  /** Creates a `RecipeSurvey` of the same ensemble. `RecipeRegistry` does not track the recipes that the survey finds. */
  survey(largeBytes: number): RecipeSurvey {
    return new RecipeSurvey(this.#reader, largeBytes);
  }

  /** Drops the state and history of the affected recipes, which contain znode data, and reads them again. */
  forgetValues(isAffected: (path: string) => boolean): void {
    for (const [key, known] of this.#memories) {
      if (!isAffected(known.recipe.path)) continue;
      const memory = new RecipeMemory(this.#hub.nowMs);
      memory.recognised = known.memory.recognised;
      this.#memories.set(key, { ...known, memory, view: null });
      this.#dirty.add(key);
    }
    this.#schedule();
  }

  close(): void {
    clearTimeout(this.#reading);
    clearInterval(this.#refreshing);
    clearInterval(this.#searching);
    this.#unfollow();
  }

  #summarised(recipe: FoundRecipe): FoundRecipe {
    const view = this.#memories.get(keyOf({ path: recipe.path, as: null }))?.view ?? null;
    return withSummary(recipe, view);
  }

  #canRead(reader: RecipeReader): boolean {
    return reader === this.#reader || reader.hasReplica;
  }

  #remember(recipe: FollowedRecipe, reader = this.#reader): RecipeMemory {
    const key = keyOf(recipe);
    const known = this.#memories.get(key);
    if (known !== undefined) {
      if (reader === this.#reader) known.reader = reader;
      return known.memory;
    }
    const oldest = this.#memories.keys().next();
    if (this.#memories.size >= REMEMBERED_MAX && !oldest.done) this.#memories.delete(oldest.value);
    const memory = new RecipeMemory(this.#hub.nowMs);
    this.#memories.set(key, { recipe, memory, reader, view: null });
    return memory;
  }

  #follow(changes: readonly Change[] | null): void {
    if (changes === null) this.#markAllDirty();
    else for (const change of changes) this.#onChange(change);
    this.#schedule();
  }

  #onChange(change: Change): void {
    if (change.kind === 'reread') this.#markAllDirty();
    if (change.kind !== 'znode' || change.change === 'stat' || change.path === CANARY_PATH) return;
    let isKnown = change.change === 'changed';
    for (const path of concerned(change.path)) {
      if (isIdleLine(path)) isKnown = true;
      for (const as of [null, ...RECIPE_KINDS]) {
        const key = keyOf({ path, as });
        if (!this.#memories.has(key)) continue;
        this.#dirty.add(key);
        isKnown = true;
      }
    }
    if (!isKnown) this.#isOverlooked = true;
  }

  #markAllDirty(): void {
    this.#isOverlooked = true;
    for (const key of this.#memories.keys()) this.#dirty.add(key);
  }

  #schedule(): void {
    if (this.#dirty.size === 0 || this.#isReading || this.#reading !== undefined) return;
    this.#reading = setTimeout(() => {
      this.#reading = undefined;
      void this.#readDirty();
    }, READ_MS);
  }

  async #readDirty(): Promise<void> {
    this.#isReading = true;
    const keys = [...this.#dirty];
    this.#dirty.clear();
    try {
      const followed = new Set(this.#hub.followedRecipes().map(keyOf));
      for (const key of keys) {
        const known = this.#memories.get(key);
        if (known === undefined) continue;
        if (!this.#canRead(known.reader)) {
          known.view = null;
          continue;
        }
        const { path, as } = known.recipe;
        const view = await known.reader.read(path, as, known.memory);
        // Discard a read that began before `forgetValues`.
        if (this.#memories.get(key) !== known) continue;
        known.view = view;
        if (view === null && !followed.has(key)) this.#memories.delete(key);
        if (!followed.has(key)) continue;
        const gone = { path, atMs: this.#hub.nowMs, as, confidence: 'possible', evidence: [] } as const;
        const recipe = view ?? { ...gone, evidence: [], facts: { kind: 'none' } };
        this.#hub.publish({ kind: 'recipe', recipe });
      }
    } catch {
      // If a read fails, as when disconnected, mark the recipes as dirty so that they are read again after a reconnect.
      for (const key of keys) this.#dirty.add(key);
    } finally {
      this.#isReading = false;
      this.#schedule();
    }
  }

  async #search(reader: RecipeReader, isAll: boolean): Promise<FoundRecipes> {
    this.#isOverlooked = false;
    const found = await searchRecipes(reader, isAll, {
      recognisedAt: (path) => this.#memories.get(keyOf({ path, as: null }))?.memory.recognised ?? null,
      onFound: (path, recognised) => {
        this.#remember({ path, as: null }, reader).recognised = recognised;
        this.#dirty.add(keyOf({ path, as: null }));
      },
    });
    this.#schedule();
    return { atMs: this.#hub.nowMs, ...found };
  }
}

/**
 * Returns the paths of the recipes that a change to the znode `changed` may affect: that znode and its parent. If the
 * znode is a consumer's claim on a queue item, the path of the queue is included too.
 */
function concerned(changed: string): string[] {
  const parent = parentOrNull(changed);
  if (parent === null) return [changed];
  const suffix = CLAIM_SUFFIXES.find((each) => parent.endsWith(each));
  return suffix === undefined ? [changed, parent] : [changed, parent, parent.slice(0, -suffix.length)];
}
