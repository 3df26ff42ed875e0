import { plain } from '@vivarium/base';
import { expect, it } from 'vitest';
import { printSummary } from '../../src/health/report/print-report.ts';
import { reportOf } from '../../src/health/report/report.ts';
import { type Moment, Scene, staged } from './scene.ts';

const RULES = Array.from({ length: 90 }, (_, at) => `rule-${at}`);

function linesOf(moment: Moment): string[] {
  const { view } = Scene.of(...RULES).at(0, moment);
  return printSummary(reportOf(view, 'prod', 'en'))
    .trimEnd()
    .split('\n');
}

it.each([0, 1, 4, 5, 30])('sums up a healthy ensemble with %d pieces of advice in 15 lines', (advice) => {
  const found = RULES.slice(0, advice).map((rule) => staged(rule, 1, { level: 'advice' }));
  for (let reasons = 0; reasons < 20; reasons += 1) {
    const gaps = Object.fromEntries(
      RULES.slice(0, reasons).map((rule) => [rule, [{ code: 'staged', reason: plain(rule) }]]),
    );
    const lines = linesOf({ found, gaps });
    expect(lines.length).toBeLessThanOrEqual(15);
    expect(lines.at(-1)).toMatch(/^Healthy\./);
  }
});

it('prints a problem with its fix, each reason once, and the verdict last', () => {
  const silent = { code: 'staged', reason: plain('No answer.') };
  const noLog = { code: 'staged', reason: plain('No log.'), setting: '--server-log FILE' };
  const gaps = { 'rule-1': [silent], 'rule-2': [silent, noLog], 'rule-3': [silent] };
  expect(linesOf({ found: [staged('rule-0', 1)], gaps }).slice(-7)).toEqual([
    expect.stringContaining('Fix:'),
    '',
    'Not checked (3): No answer.',
    'Not checked (1): No log. Add --server-log FILE',
    expect.stringContaining('--verbose'),
    '',
    '1 problem needs action now. 86 checks passed, 3 could not be checked.',
  ]);
});
