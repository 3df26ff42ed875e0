import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { foundQuery, foundRecipes, recipeQuery, recipeView } from '@vivarium/contract';
import { isMaskedRecipe, maskedRecipe } from '../../auth/access/masks.ts';
import { PATIENT_TIMEOUT_MS } from '../../base/timeouts.ts';
import type { Deps } from '../../main/deps.ts';
import { readersIn } from './readers-in.ts';

/**
 * Routes under /api/recipes, for locks, elections, queues, groups and configurations. The kind of recipe is recognized
 * from the layout of its znodes, unless the user chooses the kind.
 */
export const recipeRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const readersAt = readersIn(deps);
    app.get(
      '',
      { config: { right: 'view' }, schema: { querystring: recipeQuery, response: { 200: recipeView } } },
      async ({ query: { path, as = null, at } }) => {
        const recipe = await (await readersAt(at)).recipes.view(path, as);
        return isMaskedRecipe(deps.rules(), recipe) ? maskedRecipe(recipe) : recipe;
      },
    );
    app.get(
      '/found',
      {
        config: { right: 'view' },
        // Use the long timeout, because searching a whole tree can be slow.
        handlerTimeout: PATIENT_TIMEOUT_MS,
        schema: { querystring: foundQuery, response: { 200: foundRecipes } },
      },
      async ({ query: { kind = null, all, at } }) =>
        (await readersAt(at)).recipes.found(kind, all === 'true'),
    );
  };
