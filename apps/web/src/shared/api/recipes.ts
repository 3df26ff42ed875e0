import { type QueryClient, queryOptions, skipToken } from '@tanstack/react-query';
import type { FoundRecipes, RecipeKind } from '@vivarium/contract';
import { get } from '../http/call.ts';
import { rereadQuery } from './query-client.ts';

/** Whether searches of the live tree cover all of it. Otherwise the server searches only part of a large tree. */
let isAll = false;

/** The detected recipes, at the past time `at` or, if that is null, now. Null before the first answer. */
export const detectedRecipesQuery = (at: string | null) =>
  queryOptions({
    queryKey: ['found recipes', at],
    queryFn: ({ signal }): Promise<FoundRecipes | null> =>
      get('/api/recipes/found', { at, all: isAll && at === null ? 'true' : null }, signal),
    // A query without data would drop its error at every poll.
    initialData: null,
    staleTime: ({ state }) => (state.data === null ? 0 : Infinity),
  });

/** Searches the whole tree for recipes, however large it is. Later searches do the same until the page is reloaded. */
export function searchWholeTree(queries: QueryClient): Promise<void> {
  isAll = true;
  return rereadQuery(queries, detectedRecipesQuery(null));
}

/** The recipe at a path, at the past time `at` or, if that is null, now. A null `as` detects its kind. */
export const shownRecipeQuery = (path: string | null, as: RecipeKind | null, at: string | null) =>
  queryOptions({
    queryKey: ['shown recipe', path, as, at],
    queryFn: path === null ? skipToken : ({ signal }) => get('/api/recipes', { path, as, at }, signal),
    gcTime: 0,
  });

/** A recipe of the live tree, read once. `useRecipe` follows one over the WebSocket. */
export const recipeQuery = (path: string) =>
  queryOptions({
    queryKey: ['recipe', path],
    queryFn: ({ signal }) => get('/api/recipes', { path }, signal),
    staleTime: 5_000,
  });
