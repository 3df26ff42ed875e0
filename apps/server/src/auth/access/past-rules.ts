import type { EnsembleRules } from './rules.ts';

/** Selects the moves that can have taken a value away. By default, all can. */
export interface MoveFilter {
  /** When the value was at its path. */
  readonly sinceMs?: number | undefined;
  readonly exceptJob?: string;
}

/** Returns the other paths to which moves may have taken a znode, or parts of a subtree; null if there are too many. */
export type LaterPaths = (path: string, isSubtree: boolean, since: MoveFilter) => readonly string[] | null;

export type Mask = 'hasMask' | 'masksBelow' | 'masksNamesBelow';

/** Whether a move has taken values from `path` to a place for which `mask` holds. */
export function isMovedUnder(
  rules: EnsembleRules,
  mask: Mask,
  path: string,
  since: MoveFilter = {},
): boolean {
  if (rules.isMovedByTwins?.(mask, path, since)) return true;
  return (
    rules.masksBelow('/') && (rules.laterPaths(path, mask !== 'hasMask', since)?.some(rules[mask]) ?? true)
  );
}

/** Whether an earlier value of `path` is masked only because it was moved, so that writing it back makes it visible. */
export function isUnmaskedByRestore(rules: EnsembleRules, path: string, since?: MoveFilter): boolean {
  return !rules.hasMask(path) && isMovedUnder(rules, 'hasMask', path, since);
}

/** Tests an earlier value. A mask follows a moved value, so it counts at every path to which moves took the value. */
export function wasMasked(rules: EnsembleRules, mask: Mask, path: string, since?: MoveFilter): boolean {
  return rules[mask](path) || isMovedUnder(rules, mask, path, since);
}
