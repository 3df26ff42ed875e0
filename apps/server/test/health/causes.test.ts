import { plain } from '@vivarium/base';
import { describe, expect, it } from 'vitest';
import { aboutClient } from '../../src/health/engine/subjects.ts';
import { sumUp } from '../../src/health/report/check-up.ts';
import { exitCodeOf, printReport } from '../../src/health/report/print-report.ts';
import { reportOf } from '../../src/health/report/report.ts';
import { healthFamilies } from '../../src/http/metrics/health-families.ts';
import { type Moment, Scene, type Staged, staged } from './scene.ts';

const viewOf = (findings: readonly Staged[], muted: readonly string[] = []) =>
  Scene.of(...new Set(findings.map(({ rule }) => rule))).at(0, { findings, muted }).view;
/** Returns the ids of the findings; those of symptoms are indented. */
const outline = (findings: readonly Staged[], muted?: readonly string[]) =>
  viewOf(findings, muted).findings.map(({ id, symptomOf }) => (symptomOf === undefined ? id : `  ${id}`));

const FULL_DISK = [
  staged('not-serving', 1, { copy: 'restart', procedure: 'restart' }),
  staged('member-fault', 1),
];
const ofApplication = (rule: string, application: string) =>
  staged(rule, undefined, { subject: { kind: 'znode', name: `/${application}`, application } });

describe('a follower that the leader misses, but does not name', () => {
  const missed = staged('member-silent', undefined, {
    someOf: { names: ['10.0.0.2:2181', '10.0.0.3:2181'], n: 1 },
  });
  const symptomsBeside = (other: Staged) =>
    viewOf([missed, other]).findings.flatMap(({ rule, symptomOf }) => (symptomOf === undefined ? [] : rule));

  it('is explained only by a fault that stops one of the possible members', () => {
    expect(symptomsBeside(staged('cannot-load', 2))).toEqual(['member-silent']);
    expect(symptomsBeside(staged('cannot-load', 1))).toEqual([]);
    expect(symptomsBeside(staged('member-fault', 2))).toEqual([]);
  });

  it('does not explain the lag of another member', () => {
    expect(symptomsBeside(staged('lag', 1))).toEqual([]);
  });
});

describe('a cause', () => {
  it('is counted once, and holds back the fixes of its symptoms', () => {
    const { verdict, findings } = viewOf(FULL_DISK);
    expect(verdict).toMatchObject({ state: 'now', now: 1 });
    expect(findings).toMatchObject([
      { id: 'member-fault zk-1', fix: { en: 'Mend member-fault.' } },
      {
        symptomOf: 'member-fault zk-1',
        copy: null,
        fix: { en: 'Fix the root cause first: member-fault on zk-1.' },
      },
    ]);
    expect(findings[1]).not.toHaveProperty('procedure');
  });

  it.each([
    [5_000, ['member-pauses zk-1', '  stalled-writes pause']],
    [9_000, ['member-pauses zk-1', 'stalled-writes pause']],
  ])('does not begin after its symptom has ended: %i ms', (fromMs, ids) => {
    const pause = staged('stalled-writes', undefined, { key: 'pause', period: { fromMs: 0, toMs: 7_000 } });
    const freeze = staged('member-pauses', 1, { period: { fromMs, toMs: 30_000 } });
    expect(outline([freeze, pause]).toSorted()).toEqual(ids.toSorted());
  });

  it('of a failing audit log is the dashboard’s disk only if that is full', () => {
    const beside = (level: 'now' | 'soon') =>
      outline([staged('audit'), staged('dashboard-disk', undefined, { level })]);
    expect(beside('now')).toEqual(['dashboard-disk', '  audit']);
    expect(beside('soon')).toEqual(['audit', 'dashboard-disk']);
  });

  it('of connections that pile up is a leader that commits nothing', () => {
    const findings = [staged('host-connections'), staged('no-session'), staged('stalled-writes')];
    expect(outline(findings)).toEqual(['stalled-writes', '  host-connections', '  no-session']);
  });

  it('does not absorb what another member suffers from', () => {
    expect(outline([staged('member-fault', 1), staged('member-silent', 2)])).toEqual([
      'member-fault zk-1',
      'member-silent zk-2',
    ]);
  });

  it('in a log of an unknown member absorbs a silent member only if there is no second one', () => {
    const findings = [staged('cannot-load', undefined, { key: 'a.log' }), staged('member-silent', 2)];
    expect(viewOf(findings).verdict.now).toBe(1);
    expect(viewOf([...findings, staged('member-silent', 3)]).verdict.now).toBe(3);
  });

  it('hides nothing while it is muted, guessed, or has not lasted', () => {
    const [symptom, cause] = FULL_DISK as [Staged, Staged];
    const views = [
      viewOf(FULL_DISK, ['member-fault zk-1']),
      viewOf([symptom, { ...cause, isGuess: true }]),
      viewOf([symptom, { ...cause, pendingMs: 5_000 }]),
    ];
    for (const { findings } of views)
      expect(findings[0]).toMatchObject({ rule: 'not-serving', copy: 'restart' });
  });

  it('takes the level of a worse symptom, unless that is muted', () => {
    const findings = [staged('member-set-up', 1, { level: 'soon' }), staged('not-serving', 1)];
    expect(viewOf(findings).verdict).toMatchObject({ now: 1, soon: 0 });
    expect(viewOf(findings, ['not-serving zk-1']).verdict).toMatchObject({ now: 0, soon: 1, muted: 1 });
  });

  it('explains a lost quorum only if no other member is silent without a known reason', () => {
    const findings = [
      staged('cannot-load', 1),
      staged('no-leader'),
      ...[1, 2].map((id) => staged('member-silent', id)),
    ];
    expect(outline(findings)).toEqual([
      'cannot-load zk-1',
      '  member-silent zk-1',
      'no-leader',
      '  member-silent zk-2',
    ]);
    expect(viewOf(findings).findings[3]?.isFixHeld).toBe(true);
    expect(outline([...findings, staged('epoch-files', 2)])).toEqual([
      ...['cannot-load zk-1', '  no-leader', '  member-silent zk-1'],
      ...['epoch-files zk-2', '  member-silent zk-2'],
    ]);
  });

  it('that has a cause itself passes its symptoms on', () => {
    const findings = [
      staged('not-one-ensemble'),
      staged('two-leaders'),
      staged('member-set-up', 3),
      staged('data-lost'),
    ];
    expect(viewOf(findings).findings.map(({ symptomOf }) => symptomOf)).toEqual([
      undefined,
      ...Array(3).fill('not-one-ensemble'),
    ]);
  });

  it('absorbs only the log warnings of its own kind', () => {
    const warnings = ['slow-fsync', 'tls-failed'].map((key) =>
      staged('log-warnings', 1, { key, isSummary: true, level: 'advice' }),
    );
    expect(outline([staged('slow-disk', 1), ...warnings])).toEqual([
      'slow-disk zk-1',
      '  log-warnings slow-fsync',
      'log-warnings tls-failed',
    ]);
  });
});

it('does not list an outage of an application below a later loss of the leader', () => {
  const outage = { ...ofApplication('application-unit-down', 'a'), sinceMs: -60_000 };
  expect(outline([staged('no-leader'), outage])).toEqual(['no-leader', 'application-unit-down /a']);
});

it('lists the problems of applications below a missing leader, or below a cause in the same application', () => {
  const findings = [
    ofApplication('application-unit-down', 'a'),
    ...['a', 'b'].map((id) => ofApplication('shrunk-isr', id)),
  ];
  expect(outline([...findings, staged('two-leaders')])).toEqual([
    ...['application-unit-down /a', '  shrunk-isr /a'],
    ...['shrunk-isr /b', 'two-leaders'],
  ]);
  expect(viewOf([...findings, staged('no-leader')]).verdict.now).toBe(1);
});

it.each([
  [-240_000, false],
  [-1_000, true],
])('ties an expiry at %i ms to an outage that began at -5,000 ms: %s', (sinceMs, isSymptom) => {
  const findings = [
    staged('no-leader', undefined, { sinceMs: -5_000 }),
    staged('session-expired', undefined, { sinceMs }),
  ];
  expect(outline(findings).includes('  session-expired')).toBe(isSymptom);
});

it('counts and mutes the parts of one event together', () => {
  const parts = [1, 2, 3].map((n) =>
    staged('session-expired', undefined, { ...aboutClient(`10.1.0.${n}`), partOf: 'many' }),
  );
  const findings = [...parts, staged('session-expired', undefined, { isSummary: true, key: 'many' })];
  expect(viewOf(findings).verdict).toMatchObject({ now: 1, muted: 0 });
  expect(viewOf(findings, ['session-expired many']).verdict).toMatchObject({ state: 'healthy', muted: 1 });
});

it('keeps the metric of a symptom, and names its cause', () => {
  const samples = (name: string) =>
    healthFamilies(viewOf(FULL_DISK)).find((each) => each.name === name)?.samples;
  expect(samples('vivarium_finding')?.map(({ labels }) => labels?.rule)).toEqual([
    'member-fault',
    'not-serving',
  ]);
  expect(samples('vivarium_symptom')).toEqual([
    { labels: { rule: 'not-serving', subject: '10.0.0.1:2181', cause: 'member-fault' }, value: 1 },
  ]);
});

describe('a report', () => {
  it('prints the fix of a cause, and below them its symptoms without their fixes', () => {
    const fix = { copy: 'df -h', procedure: 'replace' } as const;
    const report = reportOf(viewOf([FULL_DISK[0]!, staged('member-fault', 1, fix)]), 'prod', 'en');
    expect(report.findings).toMatchObject([
      { fix: 'Mend member-fault.\ndf -h', procedure: 'replace' },
      { rule: 'not-serving', symptomOf: { rule: 'member-fault', subject: '10.0.0.1:2181' } },
    ]);
    const text = printReport(report, 'text');
    expect(text).toContain('1 critical problem.');
    expect(text.slice(text.indexOf('  Fix:')).split('\n')).toEqual([
      '  Fix: Mend member-fault.',
      '      df -h',
      expect.stringContaining('"Replace the data of one member"'),
      '  Symptom: not-serving on zk-1 (not-serving)',
      '    Evidence: Seen.',
      '',
      expect.stringMatching(/^1 critical problem/),
      '',
    ]);
  });

  it('does not say "Healthy" if over a third could not be checked, and tells options from zoo.cfg', () => {
    const gap = (setting: string) => [{ code: 'staged', reason: plain('No.'), setting }];
    const print = (gaps: NonNullable<Moment['gaps']>) =>
      printReport(reportOf(Scene.of('a', 'b', 'c').at(0, { gaps }).view, 'prod', 'en'), 'text');
    expect(print({ a: gap('x=1') })).toContain('\nHealthy. 2 checks passed, 1 could not be checked.\n');
    const text = print({ a: gap('x=1'), b: gap('--server-log FILE') });
    expect(text).toContain('\nNo problems found in 1 of 3 checks. 2 could not be checked.\n');
    expect(text).toMatch(/after a restart.*\n +x=1\n.*Vivarium options.*\n +--server-log FILE\n/);
  });
});

describe('a run of doctor', () => {
  const reportAfter = (...moments: Moment[]) => {
    const scene = new Scene({ 'no-leader': {}, 'member-silent': {}, 'slow-disk': {} }, 5_000);
    const steps = moments.map((moment, index) => scene.at(index * 1_000, moment));
    const { results, view } = steps.at(-1)!;
    return reportOf(sumUp(results, view), 'prod', 'en');
  };
  const down = (id: number, ...more: Staged[]): Moment => ({
    findings: [staged('member-silent', id), ...more],
  });

  it('exits with 0 after a rolling restart, and lists what ended apart', () => {
    const report = reportAfter(
      down(1),
      {},
      down(2, staged('no-leader')),
      {},
      down(3, staged('no-leader')),
      {},
    );
    expect([exitCodeOf(report), report.findings, report.ended?.length]).toEqual([0, [], 4]);
    expect(printReport(report, 'text')).toMatch(
      /Ended during the run\n.* member-silent on zk-1.*\nHealthy\. 3 checks passed.* ended during the run\.\n$/s,
    );
  });

  it('exits with 3 while a suspicion is open', () => {
    expect(exitCodeOf(reportAfter({ findings: [staged('slow-disk', 1, { pendingMs: 60_000 })] }))).toBe(3);
  });

  it('counts a member that keeps going down, although it is up at the end', () => {
    const report = reportAfter(down(1), {}, down(1), {});
    expect([exitCodeOf(report), report.ended]).toEqual([2, []]);
    expect(report.findings).toMatchObject([{ times: 2, lastSeen: '1970-01-01T00:00:02.000Z' }]);
  });

  it('does not call a problem ended when its rule has lost sight of it', () => {
    const gaps = {
      'slow-disk': [{ code: 'staged', reason: plain('No response to mntr.'), members: ['zk-1'] }],
    };
    const findings = [staged('slow-disk', 1)];
    expect(exitCodeOf(reportAfter({ findings }, { gaps }))).toBe(2);
    expect(exitCodeOf(reportAfter({ findings, gaps }, { gaps }))).toBe(0);
  });
});
