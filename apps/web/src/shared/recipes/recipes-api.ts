import type { RecipeKind } from '@vivarium/contract';
import { get } from '../wire/call.ts';

export const recipesApi = {
  foundAt: (moment: string, signal?: AbortSignal) => get('/api/recipes/found', { at: moment }, signal),
  found: (isAll: boolean) => get('/api/recipes/found', { all: isAll ? 'true' : null }),
  view: (path: string, as: RecipeKind | null, signal?: AbortSignal, moment: string | null = null) =>
    get('/api/recipes', { path, as, at: moment }, signal),
  sessions: () => get('/api/sessions'),
  sessionsOf: (path: string) => get('/api/sessions/of', { path }),
};
