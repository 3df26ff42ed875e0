import type { CleanupPlanBody } from '@vivarium/contract';
import { commonAncestor, topmostPaths } from '@vivarium/jute';
import { displayPath, shortPath } from '../path.ts';

const TITLE_CHARS = 100;

/** The znodes that a dialog acts on: the subtree at `path`, or only the selected subtrees below it. */
export type Scope = Pick<CleanupPlanBody, 'path' | 'paths' | 'selection' | 'marks'>;

/** Returns the scope of znodes in any folders. */
export function scopeOf(selected: readonly string[]): Scope {
  const paths = topmostPaths(selected);
  const path = commonAncestor(paths);
  return paths.length === 1 ? { path } : { path, paths };
}

export function isSelection({ paths, selection }: Scope): boolean {
  return (paths ?? selection) !== undefined;
}

/** Returns a path as the title of a plan shows it. The paths of its rows are relative to it. */
export function titlePath(path: string): string {
  return shortPath(displayPath(path), TITLE_CHARS);
}
