import { queryOptions, skipToken } from '@tanstack/react-query';
import type { RecipeKind } from '@vivarium/contract';
import { get } from '../wire/call.ts';

/** Searches the live tree for recipes. Without `isAll`, the server searches only part of a large tree. */
export const fetchFoundRecipes = (isAll: boolean) =>
  get('/api/recipes/found', { all: isAll ? 'true' : null });

/** The recipe at a path, at the past time `at` or, if that is null, now. A null `as` detects its kind. */
export const shownRecipeQuery = (path: string | null, as: RecipeKind | null, at: string | null) =>
  queryOptions({
    queryKey: ['shown recipe', path, as, at],
    queryFn: path === null ? skipToken : ({ signal }) => get('/api/recipes', { path, as, at }, signal),
    gcTime: 0,
  });

export const pastRecipesQuery = (at: string | null) =>
  queryOptions({
    queryKey: ['past recipes', at],
    queryFn: at === null ? skipToken : ({ signal }) => get('/api/recipes/found', { at }, signal),
  });

/** A recipe of the live tree, read once. `useRecipe` follows one over the WebSocket. */
export const recipeQuery = (path: string) =>
  queryOptions({
    queryKey: ['recipe', path],
    queryFn: ({ signal }) => get('/api/recipes', { path }, signal),
    staleTime: 5_000,
  });
