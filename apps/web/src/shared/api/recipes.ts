import { queryOptions, skipToken } from '@tanstack/react-query';
import type { RecipeKind } from '@vivarium/contract';
import { get } from '../wire/call.ts';

/** Searches the live tree for recipes. Without `isAll`, the server searches only part of a large tree. */
export const fetchFoundRecipes = (isAll: boolean) =>
  get('/api/recipes/found', { all: isAll ? 'true' : null });

/** Fetches the recipe at a path, at the past time `at` or, if that is null, now. A null `as` detects its kind. */
export const fetchRecipe = (path: string, as: RecipeKind | null, at: string | null, signal: AbortSignal) =>
  get('/api/recipes', { path, as, at }, signal);

export const pastRecipesQuery = (at: string | null) =>
  queryOptions({
    queryKey: ['past recipes', at],
    queryFn: at === null ? skipToken : ({ signal }) => get('/api/recipes/found', { at }, signal),
  });

/** A recipe of the live tree, read once. `useRecipe` follows one over the WebSocket. */
export const recipeQuery = (path: string) =>
  queryOptions({
    queryKey: ['recipe', path],
    queryFn: ({ signal }) => fetchRecipe(path, null, null, signal),
    staleTime: 5_000,
  });
