import { implementRoutes, type Routes } from './implement.ts';
import { type ReadersDeps, readersAt } from './readers-at.ts';

export const recipeRoutes = (deps: ReadersDeps): Routes =>
  implementRoutes('recipes', {
    'GET /api/recipes': async ({ query: { path, as = null, at } }) =>
      (await readersAt(deps, at)).recipes.view(path, as),
    'GET /api/recipes/found': async ({ query: { kind = null, all, at } }) =>
      (await readersAt(deps, at)).recipes.found(kind, all === 'true'),
  });
