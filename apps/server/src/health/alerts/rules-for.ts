import type { DeclaredAlerts } from '@vivarium/config';
import { type ActiveRule, DEFAULT_RULES } from './alert-evaluator.ts';

/**
 * Returns the alert rules for an ensemble: those that the configuration file declares for it, or the default rules if
 * no rules are declared. `names` holds the ensemble's name and its tag, written as `tag:PROD`.
 */
export function rulesFor(declared: DeclaredAlerts | null, names: readonly string[]): readonly ActiveRule[] {
  const rules = declared?.rules ?? null;
  if (rules === null) return DEFAULT_RULES;
  const own = new Set(names.map((name) => name.toLowerCase()));
  return DEFAULT_RULES.flatMap((usual) => {
    const found = rules.find(
      ({ when, on }) =>
        when === usual.rule && (on.length === 0 || on.some((name) => own.has(name.toLowerCase()))),
    );
    if (found === undefined) return [];
    return [{ ...usual, forMs: found.forMs ?? usual.forMs, limit: found.limit ?? usual.limit }];
  });
}
