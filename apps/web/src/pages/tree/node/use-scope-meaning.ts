import type { Scope } from '../../../shared/jobs/scope.ts';
import { type MeaningCheck, useMeaningCheck } from '../../../shared/meaning/use-meaning.ts';
import { joinPath } from '../../../shared/path.ts';

/** Number of selected znodes whose meaning is read. */
const EXPLAINED_MAX = 10;

/** Reads what the applications would do without the znodes of a scope; null stands for no znodes. */
export function useScopeMeaning(scope: Scope | null): MeaningCheck {
  const named = scope?.selection?.names.map((name) => joinPath(scope.path, name));
  const paths = scope === null ? [] : (scope.paths ?? named ?? [scope.path]);
  const check = useMeaningCheck(paths.slice(0, EXPLAINED_MAX), 'delete');
  // Znodes whose meaning was not read count as in use.
  const isAllRead = scope?.selection?.all === undefined && paths.length <= EXPLAINED_MAX;
  return { ...check, needsName: check.needsName || !isAllRead };
}
