import type { DeclaredAlerts, DeclaredRule } from '@vivarium/config';
import { type ActiveRule, DEFAULT_RULES } from './alert-evaluator.ts';

/**
 * Returns the alert rules for an ensemble: those that the configuration file declares for it, or the default rules if
 * no rules are declared. `names` holds the ensemble's name and its tag, written as `tag:PROD`.
 */
export function rulesFor(declared: DeclaredAlerts | null, names: readonly string[]): readonly ActiveRule[] {
  const rules = declared?.rules ?? null;
  if (rules === null) return DEFAULT_RULES;
  return DEFAULT_RULES.flatMap((usual) => {
    const found = rules.find((rule) => rule.when === usual.rule && isOn(rule, names));
    if (found === undefined) return [];
    return [{ ...usual, forMs: found.forMs ?? usual.forMs, limit: found.limit ?? usual.limit }];
  });
}

/** Describes the declared rules that do not apply to the only ensemble that their file is read for. */
export function unusedRules(declared: DeclaredAlerts | null, name: string, tag: string | null): string[] {
  const names = [name, ...(tag === null ? [] : [`tag:${tag}`])];
  return (declared?.rules ?? []).flatMap((rule, at) =>
    isOn(rule, names)
      ? []
      : [
          `alerts.rules[${at}].on: ${rule.when} is off here, because it is for ${rule.on.join(', ')}: add ${name}`,
        ],
  );
}

function isOn({ on }: DeclaredRule, names: readonly string[]): boolean {
  return (
    on.length === 0 || on.some((each) => names.some((name) => name.toLowerCase() === each.toLowerCase()))
  );
}
