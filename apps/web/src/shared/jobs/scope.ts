import type { CleanupPlanBody } from '@vivarium/contract';
import { commonAncestor, topmostPaths } from '@vivarium/jute';
import { type MeaningCheck, useMeaningCheck } from '../meaning/use-meaning.ts';
import { joinPath, readable, shortPath } from '../path.ts';

const TITLE_CHARS = 100;
/** Number of selected znodes whose meaning is read. */
const EXPLAINED_MAX = 10;

/** The znodes that a dialog acts on: the subtree at `path`, or only the selected subtrees below it. */
export type Scope = Pick<CleanupPlanBody, 'path' | 'paths' | 'selection'>;

/** Returns the scope of znodes in any folders. */
export function scopeOf(selected: readonly string[]): Scope {
  const paths = topmostPaths(selected);
  const path = commonAncestor(paths);
  return paths.length === 1 ? { path } : { path, paths };
}

export function isSelection({ paths, selection }: Scope): boolean {
  return (paths ?? selection) !== undefined;
}

/** Returns a path as the title of a plan shows it. Its rows have the whole paths. */
export function titlePath(path: string): string {
  return shortPath(readable(path), TITLE_CHARS);
}

/** Reads what the applications would do without the znodes of a scope; null stands for no znodes. */
export function useScopeMeaning(scope: Scope | null): MeaningCheck {
  const named = scope?.selection?.names.map((name) => joinPath(scope.path, name));
  const paths = scope === null ? [] : (scope.paths ?? named ?? [scope.path]);
  const check = useMeaningCheck(paths.slice(0, EXPLAINED_MAX), 'delete');
  // Znodes whose meaning was not read count as in use.
  const isAllRead = scope?.selection?.all === undefined && paths.length <= EXPLAINED_MAX;
  return { ...check, needsName: check.needsName || !isAllRead };
}
