import type { EnsembleRules } from './rules.ts';

/** Selects the moves that can have taken a value away. By default, all can. */
export interface MoveFilter {
  /** When the value was at its path. */
  readonly sinceMs?: number | undefined;
  readonly exceptJob?: string;
}

/** Returns the other paths to which moves may have taken a znode, or parts of a subtree; null if there are too many. */
export type LaterPaths = (path: string, isSubtree: boolean, since: MoveFilter) => readonly string[] | null;

export type Mask = 'isMasked' | 'masksBelow' | 'masksNamesBelow';

/** Whether a move has taken values from `path` to a place for which `mask` holds. */
export function isMovedUnder(
  rules: EnsembleRules,
  mask: Mask,
  path: string,
  since: MoveFilter = {},
): boolean {
  if (rules.isMovedByTwins?.(mask, path, since)) return true;
  return (
    rules.masksBelow('/') && (rules.laterPaths(path, mask !== 'isMasked', since)?.some(rules[mask]) ?? true)
  );
}

/** Whether an earlier value of `path` is masked only because it was moved, so that writing it back makes it visible. */
export function isUnmaskedByRestore(rules: EnsembleRules, path: string, since?: MoveFilter): boolean {
  return !rules.isMasked(path) && isMovedUnder(rules, 'isMasked', path, since);
}

/**
 * Returns the rules for values that were stored or read earlier. A mask follows a moved value: what a path held before
 * a move is masked if any path to which that move or later ones took it is masked.
 */
export function pastRules(rules: EnsembleRules, since?: MoveFilter): EnsembleRules {
  const followed = (mask: Mask) => (path: string) =>
    rules[mask](path) || isMovedUnder(rules, mask, path, since);
  return {
    ...rules,
    isMasked: followed('isMasked'),
    masksBelow: followed('masksBelow'),
    masksNamesBelow: followed('masksNamesBelow'),
  };
}

/** Returns `deps` with the `pastRules`. */
export function withPastRules<Deps extends { readonly rules: () => EnsembleRules }>(
  deps: Deps,
  since?: MoveFilter,
): Deps {
  return { ...deps, rules: () => pastRules(deps.rules(), since) };
}
