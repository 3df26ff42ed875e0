import { isMaskedRecipe, type MaskDeps, maskedRecipe } from '../../auth/access/masks.ts';
import { implement, type Routes } from './implement.ts';
import { type ReadersDeps, readersAt } from './readers-at.ts';

export const recipeRoutes = (deps: ReadersDeps & Pick<MaskDeps, 'rules'>): Routes =>
  implement('recipes', {
    'GET /api/recipes': async ({ query: { path, as = null, at } }) => {
      const recipe = await (await readersAt(deps, at)).recipes.view(path, as);
      return isMaskedRecipe(deps.rules(), recipe) ? maskedRecipe(recipe) : recipe;
    },
    'GET /api/recipes/found': async ({ query: { kind = null, all, at } }) =>
      (await readersAt(deps, at)).recipes.found(kind, all === 'true'),
  });
