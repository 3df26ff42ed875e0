import type { RecipeRegistry } from '../../features/recipes/recipe-registry.ts';
import { implementRoutes, type Routes } from './implement.ts';

export const lockRoutes = ({ recipes }: { readonly recipes: RecipeRegistry }): Routes =>
  implementRoutes('locks', {
    'GET /api/locks': ({ query: { path, all } }) => recipes.locksBelow(path, all === 'true'),
  });
