import { plain } from '@vivarium/base';
import { describe, expect, it } from 'vitest';
import { CheckRunner } from '../../src/health/engine/checks.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import type { IsMuted } from '../../src/health/engine/pending-problems.ts';
import { defineRule, type Rule } from '../../src/health/engine/rule.ts';
import { aboutMember } from '../../src/health/engine/subjects.ts';
import { exitCodeOf } from '../../src/health/report/print-report.ts';
import { member, settingOf } from './rule-bench.ts';

const TEXT = { text: 'T', evidence: 'E', source: 'S', consequence: 'C', fix: 'F' };
type Options = Partial<Pick<Rule, 'id' | 'level' | 'pendingMs' | 'hasSpikes' | 'isOrdinaryAtFirst'>>;

function failingRule(options: Options, length = 1): Rule {
  const findings = Array.from({ length }, (_, n) => ({
    ...aboutMember(member(n + 2)),
    texts: { en: TEXT, zh: TEXT },
    copy: 'command',
  }));
  const declaration = { id: 'rule', level: 'now', title: plain('Title'), when: '', needs: {} } as const;
  return defineRule({
    ...declaration,
    area: null,
    pendingMs: 5_000,
    ...options,
    check: () => ({ findings }),
  });
}

function healthAt(rules: readonly Rule[], times: readonly number[], isMuted: IsMuted = () => false) {
  const runner = new CheckRunner(rules.map((rule) => settingOf(rule)));
  return times.map((nowMs) =>
    healthOf({ results: runner.step(() => ({}), nowMs), muteOf: () => null, isMuted, isUnreachable: false }),
  );
}

describe('a pending problem', () => {
  it.each([1_000, 5_000, 30_000, 300_000])(
    'becomes a finding at the announced time after %i ms',
    (pendingMs) => {
      const times = Array.from({ length: pendingMs / 1_000 + 1 }, (_, second) => 7_000 + second * 1_000);
      const views = healthAt([failingRule({ pendingMs })], times);
      const confirmed = views.pop();
      for (const { pendingProblems, findings, verdict } of views) {
        expect(pendingProblems).toMatchObject([{ id: 'rule zk-2', confirmAtMs: 7_000 + pendingMs }]);
        expect([findings, verdict.now, exitCodeOf(verdict)]).toEqual([[], 0, 3]);
      }
      expect(confirmed).toMatchObject({ pendingProblems: [], findings: [{ id: 'rule zk-2' }] });
    },
  );

  it.each<Options>([{ hasSpikes: true }, { isOrdinaryAtFirst: true }, { level: 'advice' }])(
    'is not shown for a rule with %o',
    (options) => {
      expect(healthAt([failingRule(options)], [0, 5_000])).toMatchObject([
        { pendingProblems: [], findings: [] },
        { pendingProblems: [], findings: [{ rule: 'rule' }] },
      ]);
    },
  );

  it.each([50, 51, 500])('is marked if not all %i of its rule are listed', (length) => {
    const listed = healthAt([failingRule({}, length)], [0])[0]?.pendingProblems ?? [];
    expect(listed.map(({ hasMore }) => hasMore === true)).toEqual(Array(50).fill(length > 50));
  });

  it('is not shown while a mute covers it', () => {
    expect(healthAt([failingRule({})], [0], () => true)).toMatchObject([{ pendingProblems: [] }]);
  });

  it('withholds its fix while a finding explains it', () => {
    const rules = [failingRule({ id: 'cannot-load', pendingMs: 0 }), failingRule({ id: 'member-silent' })];
    expect(healthAt(rules, [0])).toMatchObject([
      {
        findings: [{ rule: 'cannot-load' }],
        pendingProblems: [{ symptomOf: 'cannot-load zk-2', isFixHeld: true, copy: null }],
      },
    ]);
  });
});
