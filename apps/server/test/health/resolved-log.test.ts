import { plain } from '@vivarium/base';
import { DAY_MS, HOUR_MS } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { CheckRunner } from '../../src/health/engine/checks.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import { ResolvedLog } from '../../src/health/engine/resolved-log.ts';
import { defineRule, type RuleOutcome } from '../../src/health/engine/rule.ts';
import { aboutZnode } from '../../src/health/engine/subjects.ts';
import { settingOf } from './rule-bench.ts';

const TEXT = { text: 'T', evidence: 'E', source: 'S', consequence: 'C', fix: 'F' };
const DRAFT = { ...aboutZnode('/a'), texts: { en: TEXT, zh: TEXT } };
const BROKEN: RuleOutcome = { findings: [DRAFT] };
const UNSEEN: RuleOutcome = { gaps: [{ code: 'unanswered', reason: plain('No answer.') }] };

/** Returns the log after a rule has had each outcome at its time. */
function logAfter(steps: readonly (readonly [atMs: number, RuleOutcome])[]) {
  let outcome: RuleOutcome = {};
  const rule = defineRule({
    id: 'rule',
    area: null,
    level: 'now',
    title: plain(''),
    when: '',
    needs: {},
    check: () => outcome,
  });
  const runner = new CheckRunner([settingOf(rule)]);
  const log = new ResolvedLog(0);
  return steps
    .map(([atMs, next]) => {
      outcome = next;
      runner.expireAll();
      const results = runner.step(() => ({}), atMs);
      return log.step(
        results,
        healthOf({ results, muteOf: () => null, isUnreachable: false }).findings,
        atMs,
      );
    })
    .at(-1);
}

describe('the list of resolved problems', () => {
  it('has a finding for a day after a reading has refuted it', () => {
    const steps = [
      [10, BROKEN],
      [20, UNSEEN],
      [30, {}],
    ] as const;
    expect(logAfter(steps)?.problems).toMatchObject([{ id: 'rule /a', sinceMs: 10, endedMs: 30 }]);
    expect(logAfter([...steps, [DAY_MS + 31, {}]])).toEqual({ fromMs: 31, problems: [] });
  });

  it('has neither advice nor a finding that only went out of sight', () => {
    expect(
      logAfter([
        [10, { findings: [{ ...DRAFT, level: 'advice' }] }],
        [20, {}],
      ])?.problems,
    ).toEqual([]);
    expect(
      logAfter([
        [10, BROKEN],
        [20, UNSEEN],
        [2 * HOUR_MS, UNSEEN],
      ])?.problems,
    ).toEqual([]);
  });

  it('covers a shorter time when ten times more problems end than it keeps', () => {
    const log = logAfter(Array.from({ length: 2_000 }, (_, atMs) => [atMs, atMs % 2 === 0 ? BROKEN : {}]));
    expect([log?.problems.length, log?.fromMs, log?.problems.at(-1)?.endedMs]).toEqual([100, 1_799, 1_801]);
  });
});
