import type {
  Finding,
  HealthState,
  HealthVerdict,
  HealthView,
  PendingProblem,
  RecognisedApplications,
  UncheckedRule,
} from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { summarizeArea } from '../../src/pages/health/area-state.ts';
import { en } from '../../src/pages/health/en.ts';
import { headlineOf } from '../../src/pages/health/headline.ts';
import { applicationsFigure, withoutOutdated } from '../../src/pages/health/tile-figures.ts';
import { translate } from '../../src/shared/i18n/message.ts';
import { finding, passed, unchecked } from './findings.ts';

const pending = (rule: string, facts: Partial<PendingProblem> = {}): PendingProblem => ({
  ...finding(rule, { level: 'soon' }),
  confirmAtMs: 1,
  ...facts,
});

describe('the heading of Health', () => {
  function heading(
    counts: Partial<HealthVerdict>,
    pendingProblems: PendingProblem[] = [],
    rules: UncheckedRule[] = [],
  ) {
    const none = { now: 0, soon: 0, advice: 0, muted: 0, passed: 9, unchecked: 0, pending: 0 };
    const verdict: HealthVerdict = { state: 'healthy', ...none, ...counts };
    const health: HealthState = { verdict, findings: [], pendingProblems, limits: {} };
    return headlineOf(verdict.state, health, rules, translate(en)).join(' ');
  }
  const tree = (code: string) => [
    unchecked('unread-tree', { gaps: [{ code, reason: { en: '', zh: '' }, setting: null }] }),
  ];

  it('counts problems and pending problems, but not their symptoms', () => {
    const problems = [pending('a'), pending('b', { symptomOf: 'a' })];
    expect(heading({ state: 'now', now: 1 }, problems)).toBe('1 critical problem. 1 warning is pending.');
    expect(heading({ state: 'checking', pending: 2 }, problems)).toBe('1 warning is pending.');
  });

  it('marks the count of pending problems if some are not listed', () => {
    const problems = [pending('a', { hasMore: true }), pending('b', { level: 'now' })];
    expect(heading({}, problems)).toBe('1 critical problem is pending. At least 1 warning is pending.');
  });

  it('says what was not checked when it has found nothing', () => {
    expect(heading({})).toBe('Healthy.');
    expect(heading({ isPartial: true, unchecked: 36 })).toBe('No problems found. 36 checks could not run.');
    expect(heading({ state: 'checking', pending: 1 })).toBe(
      'No problems found so far. 1 check is still running.',
    );
    expect(heading({ state: 'checking' }, [], tree('pending'))).toContain('The tree has not been read.');
    expect(heading({ isPartial: true }, [], tree('private'))).toContain('ACLs hide part of the tree.');
  });
});

describe('a tile of Health', () => {
  const names = (prefix: string, n: number) => Array.from({ length: n }, (_, index) => `${prefix}${index}`);
  function checksOf(passedCount: number, uncheckedCount: number) {
    const rules = ['x', ...names('p', passedCount), ...names('u', uncheckedCount)];
    return {
      areas: Object.fromEntries(rules.map((rule) => [rule, 'data'] as const)),
      passed: [...names('p', passedCount), 'elsewhere'].map(passed),
      unchecked: names('u', uncheckedCount).map((rule) => unchecked(rule)),
    };
  }

  it('has a check mark only if most of its checks have run', () => {
    for (let ran = 0; ran < 6; ran += 1)
      for (let notRun = 0; notRun < 6; notRun += 1)
        expect(summarizeArea('data', checksOf(ran, notRun), [])).toBe(ran > notRun ? 'passed' : 'unchecked');
  });

  it.each([
    [true, 'led', 'quorum latency data clients applications security'],
    [true, 'electing', 'quorum security'],
    [true, 'noQuorum', 'quorum security'],
    [true, 'unreachable', 'quorum security'],
    [false, 'led', 'security'],
  ] as const)('shows only current or dated figures (live: %s, %s)', (isLive, kind, shown) => {
    const figure = { value: '7', caption: '' };
    const figures = {
      quorum: figure,
      latency: figure,
      data: figure,
      clients: figure,
      applications: figure,
      security: { ...figure, readAtMs: 1 },
    };
    const current = Object.entries(withoutOutdated(figures, isLive, kind, translate(en)));
    expect(current.flatMap(([area, { value }]) => (value === null ? [] : area)).join(' ')).toBe(shown);
  });

  it('counts only the applications that have a finding, and calls none healthy', () => {
    const applications = ['complete', 'degraded', 'retired'].map((id) => ({
      id,
      condition: id,
      worst: 'now',
    }));
    const figure = (problems: Finding[]) =>
      applicationsFigure(
        { applications } as RecognisedApplications,
        checksOf(5, 0) as HealthView,
        problems,
        translate(en),
      );
    const subject = { kind: 'znode', name: '/a', application: 'degraded' } as const;
    expect(figure([pending('x', { subject })])).toEqual({ value: '2', caption: 'recognized' });
    expect(figure([finding('x', { subject })])).toEqual({ value: '1 of 2', caption: 'with problems' });
  });

  it('has no check mark while a problem is open, pending, muted or explained elsewhere', () => {
    const mute = { reason: '', who: '', atMs: 0, untilMs: 1 };
    const problems = [
      finding('x'),
      pending('x'),
      finding('x', { mute }),
      finding('x', { symptomOf: 'other' }),
    ];
    const states = problems.map((problem) => summarizeArea('data', checksOf(5, 0), [problem]));
    expect(states).toEqual(['now', 'pending', 'muted', 'now']);
  });
});

it('counts a check that passed on the responding members as passed, and leaves its gap to the outage', () => {
  const text = { en: '', zh: '' };
  const gaps = [{ code: 'unanswered', reason: text, setting: null, outage: 'member-silent zk-3' }];
  const unchecked = [{ rule: 'lag', title: text, reason: text, setting: null, gaps, isPending: false }];
  const checks = { areas: { lag: 'latency' as const }, passed: [], unchecked };
  const partlyPassed = [{ rule: 'lag', title: text, summary: null, without: ['zk-3'] }];
  expect(summarizeArea('latency', { ...checks, partlyPassed }, [])).toBe('passed');
  expect(summarizeArea('latency', checks, [])).toBe('unchecked');
});
