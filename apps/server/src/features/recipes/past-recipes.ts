import {
  type FoundRecipe,
  type FoundRecipes,
  type RecipeKind,
  type RecipeView,
  withSummary,
} from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import { RecipeMemory } from './recipe-memory.ts';
import { RecipeReader, type RecipeReaderDeps } from './recipe-reader.ts';
import { isInternal, searchRecipes } from './search-recipes.ts';

/** Maximum number of recipes in one list that get a summary. Further recipes are listed without a summary. */
const SUMMARISED_MAX = 200;

/**
 * Reads the recipes (locks, queues and so on) as they were at one past time. Rates and earlier lock holders are
 * unknown, because they can only be found by observing a recipe over time.
 */
export class PastRecipes {
  readonly #tree: TreeReader;
  readonly #reader: RecipeReader;
  readonly #nowMs: () => number;
  readonly #owned: () => Promise<readonly string[]>;
  #search: Promise<Omit<FoundRecipes, 'atMs'>> | null = null;

  /** `owned` returns the root paths of recognised products, such as Kafka. Recipes below those paths are hidden. */
  constructor(
    deps: RecipeReaderDeps & { readonly tree: TreeReader },
    owned: () => Promise<readonly string[]>,
  ) {
    this.#tree = deps.tree;
    this.#reader = new RecipeReader(deps);
    this.#nowMs = deps.wallMs;
    this.#owned = owned;
  }

  /** @throws NONODE */
  async view(path: string, as: RecipeKind | null): Promise<RecipeView> {
    const view = await this.#reader.read(this.#tree, path, as, new RecipeMemory(this.#nowMs()));
    if (view === null) throw apiError('NONODE');
    return view;
  }

  /** Returns the state of all recipes. */
  async all(): Promise<RecipeView[]> {
    const { recipes } = await this.#searched();
    return Promise.all(recipes.map(({ path }) => this.view(path, null)));
  }

  async found(kind: RecipeKind | null): Promise<FoundRecipes> {
    const [{ recipes, ...rest }, owned] = await Promise.all([this.#searched(), this.#owned()]);
    const wanted = recipes.filter(
      (each) => (kind === null || each.kind === kind) && !isInternal(each, owned),
    );
    const summarised = wanted.slice(0, SUMMARISED_MAX).map((each) => this.#summarised(each));
    return {
      atMs: this.#nowMs(),
      ...rest,
      recipes: [...(await Promise.all(summarised)), ...wanted.slice(SUMMARISED_MAX)],
    };
  }

  #searched(): Promise<Omit<FoundRecipes, 'atMs'>> {
    this.#search ??= searchRecipes(this.#tree).then(({ found }) => found);
    return this.#search;
  }

  async #summarised(recipe: FoundRecipe): Promise<FoundRecipe> {
    return withSummary(recipe, await this.view(recipe.path, null));
  }
}
