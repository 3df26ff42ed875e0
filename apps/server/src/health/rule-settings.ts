import type { DeclaredAlerts, DeclaredRule } from '@vivarium/config';
import { MINUTE_MS } from '@vivarium/timeline';
import type { RuleSetting } from './engine/checks.ts';
import type { Rule } from './engine/rule.ts';
import { RULES } from './rules/all-rules.ts';

/** An alert about an event, which no rule finds: an admin has skipped the approval by a second person. */
export const NO_APPROVAL = 'no-approval';
/** An alert about the whole process, which is no finding of any ensemble. */
export const OVERLOADED = 'overloaded';
const ALERTS_WITHOUT_CHECK = [NO_APPROVAL, OVERLOADED];
/** Rules that no longer exist. A configuration that names one still loads. */
const REMOVED_RULES = ['unmasked-secrets'];

/** Returns the name of a rule in alert messages, and how long they wait. */
export function alertOf({ id, alert }: Rule): Required<NonNullable<Rule['alert']>> {
  return { name: id, forMs: MINUTE_MS, resolveAfterMs: MINUTE_MS, ...alert };
}

const namesOf = (rule: Rule): string[] => [alertOf(rule).name, rule.id];

/** Maps each name that a configuration file may use for a rule to whether the rule has a limit. */
export const KNOWN_RULES: ReadonlyMap<string, boolean> = new Map([
  ...RULES.flatMap((rule) => namesOf(rule).map((name) => [name, rule.limit !== undefined] as const)),
  ...[...ALERTS_WITHOUT_CHECK, ...REMOVED_RULES].map((name) => [name, false] as const),
]);

/**
 * Returns all rules with their settings for an ensemble. If the configuration file lists rules, only those send alerts;
 * otherwise all do. Advice sends alerts only if its rule is listed, and is itself of that level or has `advice: true`.
 * `names` holds the ensemble's name and its tag, written as `tag:PROD`.
 */
export function settingsFor(declared: DeclaredAlerts | null, names: readonly string[]): RuleSetting[] {
  const listed = declared?.rules ?? null;
  return RULES.map((rule) => {
    const own = listed?.find((each) => namesOf(rule).includes(each.when) && isOn(each, names));
    const alertAfterMs = listed === null || own !== undefined ? (own?.forMs ?? alertOf(rule).forMs) : null;
    const alertsAdvice = own !== undefined && (own.advice ?? rule.level === 'advice');
    return { rule, limit: own?.limit ?? rule.limit ?? null, alertAfterMs, alertsAdvice };
  });
}

/** Returns the names of those alerts without a check that an ensemble sends. */
export function alertsWithoutCheck(declared: DeclaredAlerts | null, names: readonly string[]): string[] {
  return ALERTS_WITHOUT_CHECK.filter(
    (name) => declared?.rules?.some((each) => each.when === name && isOn(each, names)) ?? true,
  );
}

/** Describes the declared rules that do not apply to the only ensemble that their file is read for. */
export function unusedRules(declared: DeclaredAlerts | null, name: string, tag: string | null): string[] {
  const names = [name, ...(tag === null ? [] : [`tag:${tag}`])];
  return (declared?.rules ?? []).flatMap((rule, index) =>
    isOn(rule, names)
      ? []
      : [
          `alerts.rules[${index}].on: ${rule.when} is disabled here because it applies only to ${rule.on.join(', ')}: add ${name}`,
        ],
  );
}

function isOn({ on }: DeclaredRule, names: readonly string[]): boolean {
  return (
    on.length === 0 || on.some((each) => names.some((name) => name.toLowerCase() === each.toLowerCase()))
  );
}
