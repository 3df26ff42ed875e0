import type { LocalText, UncheckedRule } from '@vivarium/contract';

/** Matches the remedies that Settings offers: the list of allowed commands, and the tap. */
const ON_SETTINGS = /^(4lw\.commands\.whitelist=|<four_letter_word_allow_list>|--tap$)/;

/** Checks that could not run, and that the same setting would allow or that have the same reason. */
export interface UncheckedGroup {
  readonly rules: readonly UncheckedRule[];
  /** Each reason once. */
  readonly reasons: readonly LocalText[];
  /** Whether Settings has a remedy. `settings` lists only the others. */
  readonly isOnSettings: boolean;
  readonly settings: readonly string[];
}

const reasonsOf = (rule: UncheckedRule): LocalText[] => (rule.gaps ?? [rule]).map(({ reason }) => reason);
const settingsOf = ({ setting }: UncheckedRule): string[] => setting?.split('\n') ?? [];
const isOnSettings = (rule: UncheckedRule): boolean =>
  settingsOf(rule).some((line) => ON_SETTINGS.test(line));

/** Groups checks by their remedy; those that have a setting come first. */
export function groupUnchecked(rules: readonly UncheckedRule[]): UncheckedGroup[] {
  const groups = new Map<string, UncheckedRule[]>();
  for (const rule of rules.toSorted((a, b) => Number(a.setting === null) - Number(b.setting === null))) {
    const key = isOnSettings(rule) ? 'Settings' : (rule.setting ?? rule.reason.en);
    groups.set(key, [...(groups.get(key) ?? []), rule]);
  }
  return [...groups.values()].map((each) => ({
    rules: each,
    reasons: [...new Map(each.flatMap(reasonsOf).map((reason) => [reason.en, reason])).values()],
    isOnSettings: each.some(isOnSettings),
    settings: [...new Set(each.flatMap(settingsOf))].filter((line) => !ON_SETTINGS.test(line)),
  }));
}
