import { ASSUMED_HARM, type ImpactCheck, useImpactCheck } from '../../../shared/impact/use-impact.ts';
import type { Scope } from '../../../shared/jobs/scope.ts';
import { joinPath } from '../../../shared/path.ts';

/** Number of selected znodes whose meaning is read. */
const EXPLAINED_MAX = 10;

/** Reads what the applications would do without the znodes of a scope; null stands for no znodes. */
export function useScopeImpact(scope: Scope | null): ImpactCheck {
  const named = scope?.selection?.names.map((name) => joinPath(scope.path, name));
  const paths = scope === null ? [] : (scope.paths ?? named ?? [scope.path]);
  const check = useImpactCheck(paths.slice(0, EXPLAINED_MAX), 'delete');
  const isAllRead = scope?.selection?.all === undefined && paths.length <= EXPLAINED_MAX;
  return isAllRead ? check : { ...check, confirmations: ASSUMED_HARM };
}
