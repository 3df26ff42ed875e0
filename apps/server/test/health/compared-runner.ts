import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { CheckRunner, type RuleResult, type RuleSetting } from '../../src/health/engine/checks.ts';
import type { FactLookup, MuteOfUnit } from '../../src/health/engine/rule-run.ts';

/** A runner that fails the test if a step differs from that of a runner that evaluates every rule in every step. */
export class ComparedRunner extends CheckRunner {
  readonly #reference: CheckRunner;

  constructor(settings: readonly RuleSetting[], waitMaxMs?: number) {
    super(settings, waitMaxMs);
    this.#reference = new CheckRunner(settings, waitMaxMs);
  }

  override step(latest: FactLookup, nowMs: number, muteOf?: MuteOfUnit): readonly RuleResult[] {
    const results = super.step(latest, nowMs, muteOf);
    this.#reference.expireAll();
    const [actual, expected] = [results, this.#reference.step(latest, nowMs, muteOf)].map(comparable);
    if (!isDeepStrictEqual(actual, expected)) expect(actual, `at ${nowMs} ms`).toEqual(expected);
    return results;
  }

  override reconfigure(settings: readonly RuleSetting[]): void {
    super.reconfigure(settings);
    this.#reference.reconfigure(settings);
  }

  override endGracePeriod(): void {
    super.endGracePeriod();
    this.#reference.endGracePeriod();
  }

  override forgetValues(): void {
    super.forgetValues();
    this.#reference.forgetValues();
  }
}

/** Leaves out what may be some seconds old: an age in a summary, and when a check that still fails was last seen. */
function comparable(results: readonly RuleResult[]) {
  return results.map(({ rule, summary, checks, ...rest }) => ({
    ...rest,
    rule: rule.id,
    hasSummary: summary !== undefined,
    checks: checks.map((check) => (check.isUnconfirmed ? check : { ...check, lastSeenMs: null })),
  }));
}
