import type { UncheckedRule } from '@vivarium/contract';
import { mergeLines, WHITELIST_KEY } from '../../shared/four-letter/join-blind.ts';

/** Checks that could not run, and that the same setting would allow or that have the same reason. */
export interface UncheckedGroup {
  readonly rules: readonly UncheckedRule[];
  readonly setting: string | null;
}

/**
 * Groups checks by their remedy; those that have a setting come first. All that need the whitelist share one line,
 * because a second line in zoo.cfg would override the first.
 */
export function groupUnchecked(rules: readonly UncheckedRule[]): UncheckedGroup[] {
  const groups = new Map<string, UncheckedRule[]>();
  for (const rule of rules.toSorted((a, b) => Number(a.setting === null) - Number(b.setting === null))) {
    const key = rule.setting?.includes(WHITELIST_KEY) ? WHITELIST_KEY : (rule.setting ?? rule.reason.en);
    groups.set(key, [...(groups.get(key) ?? []), rule]);
  }
  return [...groups.values()].map((each) => ({ rules: each, setting: settingOf(each) }));
}

function settingOf(rules: readonly UncheckedRule[]): string | null {
  const lines = [...new Set(rules.flatMap(({ setting }) => setting?.split('\n') ?? []))];
  const whitelists = lines.filter((line) => line.startsWith(WHITELIST_KEY));
  const others = lines.filter((line) => !whitelists.includes(line));
  return [...(whitelists.length === 0 ? [] : [whitelists.reduce(mergeLines)]), ...others].join('\n') || null;
}
