import type { LocalText, UncheckedRule } from '@vivarium/contract';

type UncheckedReason = NonNullable<UncheckedRule['gaps']>[number];

/** Checks that could not run, and that a setting would allow or that have the same reason. */
export interface UncheckedGroup {
  readonly rules: readonly UncheckedRule[];
  /** Each reason once. */
  readonly reasons: readonly LocalText[];
  /** Whether Settings has a remedy. */
  readonly isOnSettings: boolean;
  /** The blocked commands, with the line of zoo.cfg that allows them. */
  readonly blocked: UncheckedReason | undefined;
}

const reasonsOf = (rule: UncheckedRule): LocalText[] => (rule.gaps ?? [rule]).map(({ reason }) => reason);
const isOnSettings = ({ setting }: UncheckedRule): boolean => setting !== null;
const blockedIn = ({ gaps }: UncheckedRule): UncheckedReason | undefined =>
  gaps?.find(({ code }) => code === 'blocked');
const rankOf = (rule: UncheckedRule): number => (blockedIn(rule) ? 2 : Number(isOnSettings(rule)));

/** Returns the checks that need blocked commands, those that another setting would allow, and a group for each other reason. */
export function groupUnchecked(rules: readonly UncheckedRule[]): UncheckedGroup[] {
  const groups = new Map<string | number, UncheckedRule[]>();
  for (const rule of rules.toSorted((a, b) => rankOf(b) - rankOf(a))) {
    const key = rankOf(rule) || rule.reason.en;
    groups.set(key, [...(groups.get(key) ?? []), rule]);
  }
  return [...groups.values()].map((each) => ({
    rules: each,
    reasons: [...new Map(each.flatMap(reasonsOf).map((reason) => [reason.en, reason])).values()],
    isOnSettings: each.some(isOnSettings),
    blocked: each[0] && blockedIn(each[0]),
  }));
}
