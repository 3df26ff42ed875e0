import { isHidden, type MaskDeps, maskedHistory } from '../../auth/access/masks.ts';
import type { Observation } from '../../source/ensemble/observation.ts';
import { authorOf } from './author-of.ts';
import { implement, type Routes } from './implement.ts';

interface HistoryRouteDeps extends MaskDeps {
  readonly observation: Observation;
}

export const historyRoutes = (deps: HistoryRouteDeps): Routes =>
  implement('history', {
    'GET /api/txns': ({ query }) => deps.observation.txns(query),
    'GET /api/history': async (request) => {
      const { path, reveal } = request.query;
      const isMasked = await isHidden(deps, path, authorOf(request), reveal === 'true');
      const history = await deps.observation.history(path);
      return isMasked ? maskedHistory(history) : history;
    },
  });
