import { foundQuery, foundRecipes, recipeQuery, recipeView } from '../applications/recipes.ts';
import type { RouteTable } from './route.ts';

/**
 * Locks, elections, queues, groups and configurations. The kind of recipe is recognized from the layout of its znodes,
 * unless the user chooses the kind.
 */
export const recipesRoutes = {
  'GET /api/recipes': { right: 'view', query: recipeQuery, response: recipeView },
  // Searching a whole tree can be slow.
  'GET /api/recipes/found': { right: 'view', query: foundQuery, response: foundRecipes, timeout: 'patient' },
} satisfies RouteTable;
