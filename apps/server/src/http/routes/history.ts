import type { MaskDeps } from '../../auth/access/masks.ts';
import { recordReveal } from '../../auth/access/record-reveal.ts';
import { visibilityOf } from '../../auth/access/visibility.ts';
import type { TxnHistoryReader } from '../../source/ensemble/txns/txn-history.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

interface HistoryRouteDeps extends MaskDeps {
  readonly observation: Pick<TxnHistoryReader, 'history'>;
}

export const historyRoutes = (deps: HistoryRouteDeps): Routes =>
  implementRoutes('history', {
    'GET /api/history': async (request) => {
      const { path, reveal } = request.query;
      const isRevealed = reveal === 'true' && visibilityOf(deps, request.principal, {}).permitReveal(path);
      const history = await deps.observation.history(path, isRevealed);
      if (isRevealed && history.versions.some(({ withheld }) => withheld === null))
        await recordReveal(deps, [path], authorOf(request));
      return history;
    },
  });
