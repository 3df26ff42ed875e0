import { useQuery } from '@tanstack/react-query';
import type { RouteQuery } from '@vivarium/contract';
import { undoForecastQuery } from '../../../shared/api/undo.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';

/** Warns if the servers would refuse the undo of a write that has no plan. */
export function UndoWarning(write: RouteQuery<'GET /api/undo/forecast'>) {
  const t = useJobTexts();
  const warning = useQuery(undoForecastQuery(write)).data?.warning;
  return warning ? <p className="caution">{t(`warn.${warning}`, { n: 1 })}</p> : null;
}
