import { plain } from '@vivarium/base';
import { expect, it } from 'vitest';
import { printSummary } from '../../src/health/report/print-report.ts';
import { reportOf } from '../../src/health/report/report.ts';
import { type Moment, Scene, staged } from './scene.ts';

const RULES = Array.from({ length: 90 }, (_, index) => `rule-${index}`);

function printSummaryLines(moment: Moment, rules = RULES): string[] {
  const { view } = Scene.of(...rules).at(0, moment);
  return printSummary(reportOf(view, 'prod', 'en'))
    .trimEnd()
    .split('\n');
}

it.each([0, 1, 4, 5, 30])('sums up a healthy ensemble with %d pieces of advice in 15 lines', (advice) => {
  const findings = RULES.slice(0, advice).map((rule) => staged(rule, 1, { level: 'advice' }));
  for (let reasons = 0; reasons < 20; reasons += 1) {
    const gaps = Object.fromEntries(
      RULES.slice(0, reasons).map((rule) => [rule, [{ code: 'staged', reason: plain(rule) }]]),
    );
    const lines = printSummaryLines({ findings, gaps });
    expect(lines.length).toBeLessThanOrEqual(15);
    expect(lines.at(-1)).toMatch(/^Healthy\./);
  }
});

it('prints the advice about a failing client before all other advice', () => {
  const rules = ['bad-version', 'host-connections', 'quota', 'timeout-capped', 'failing-client'];
  const findings = rules.map((each) => staged(each, 1, { level: 'advice' }));
  expect(printSummaryLines({ findings }, rules).find((line) => line.startsWith('Advice'))).toContain(
    'failing-client',
  );
});

it('prints a problem with its fix, each reason once, and the verdict last', () => {
  const silent = { code: 'staged', reason: plain('No answer.') };
  const noLog = { code: 'staged', reason: plain('No log.'), setting: '--server-log FILE' };
  const gaps = { 'rule-1': [silent], 'rule-2': [silent, noLog], 'rule-3': [silent] };
  expect(printSummaryLines({ findings: [staged('rule-0', 1)], gaps }).slice(-7)).toEqual([
    expect.stringContaining('Fix:'),
    '',
    'Not checked (3): No answer.',
    'Also: No log. Add --server-log FILE',
    expect.stringContaining('--verbose'),
    '',
    '1 critical problem. 86 checks passed, 3 could not be checked.',
  ]);
});

it.each([1, 3, 5, 7])('says once that only srvr is allowed, and counts each check once (mix %d)', (mix) => {
  const blocked = {
    code: 'blocked',
    reason: plain(''),
    members: ['zk'],
    setting: '4lw.commands.whitelist=*',
  };
  const kinds = [
    ...['conf', 'cons', 'dump', 'envi', 'mntr'].map((about) => ({ ...blocked, about })),
    { code: 'staged', reason: plain('No answer.') },
    { code: 'staged', reason: plain('No log.'), setting: '--server-log FILE' },
  ];
  const gaps = RULES.map(
    (rule, index) => [rule, kinds.filter((_, bit) => ((index * mix) >> bit) & 1)] as const,
  );
  const lines = printSummaryLines({ findings: [], gaps: Object.fromEntries(gaps) });
  const counts = lines.map((line) => Number(/^Not checked \((\d+)\)/.exec(line)?.[1] ?? 0));
  expect(counts.reduce((a, b) => a + b)).toBe(gaps.filter(([, own]) => own.length > 0).length);
  expect(lines.filter((line) => line.includes('4lw'))).toEqual([
    expect.stringContaining('only srvr is allowed on zk.'),
  ]);
});
