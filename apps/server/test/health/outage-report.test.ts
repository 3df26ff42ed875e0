import { expect, it } from 'vitest';
import { CheckRunner } from '../../src/health/engine/checks.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import type { FactLookup } from '../../src/health/engine/rule-run.ts';
import { unansweredGaps } from '../../src/health/facts/status.ts';
import { printSummary } from '../../src/health/report/print-report.ts';
import { reportOf } from '../../src/health/report/report.ts';
import { RULES } from '../../src/health/rules/all-rules.ts';
import { healthFamilies } from '../../src/http/metrics/health-families.ts';
import { DOWN, member, settingOf, statusOf } from './rule-bench.ts';

/** Applies all rules to members that refuse connections. */
function outageOf(size: number, domain: string) {
  const members = Array.from({ length: size }, (_, index) => {
    const address = `zk-${index}${domain}:2181`;
    return member(index + 1, {
      name: address,
      address,
      ...DOWN,
      version: null,
      reason: { code: 'nothingListens', at: address },
    });
  });
  const standing = { verdict: { kind: 'unreachable' }, reasons: [] };
  const facts: Record<string, unknown> = { status: statusOf(members, { standing }), 'server logs': [] };
  facts['status counters'] = facts.status;
  const latest = (({ name }) =>
    name in facts ? { value: facts[name] } : { gaps: unansweredGaps(name, members) }) as FactLookup;
  const results = new CheckRunner(
    RULES.map((rule) => settingOf(rule)),
    0,
  ).step(latest, 0);
  const view = {
    ...healthOf({ results, muteOf: () => null, isUnreachable: true }),
    checkedAtMs: 0,
    coverage: [],
  };
  return { view, report: reportOf(view, members.map(({ address }) => address).join(), 'en') };
}

it.each([
  [1, ''],
  [3, ''],
  [3, '.zk-headless.production.svc.cluster.local'],
  [5, '.example.com'],
])('reports %i members%s that are down as one finding, in 24 rows of 100 columns', (size, domain) => {
  const { view, report } = outageOf(size, domain);
  const lines = printSummary(report).trimEnd().split('\n');
  expect(
    lines.reduce((rows, { length }) => rows + Math.max(1, Math.ceil(length / 100)), 0),
  ).toBeLessThanOrEqual(24);
  expect(lines.flatMap((line) => /CRITICAL|Fix:|Not checked/.exec(line) ?? [])).toEqual([
    'CRITICAL',
    'Fix:',
    'Not checked',
  ]);
  expect(report.findings[0]?.evidence).toContain('nothing is listening');
  const exported = JSON.stringify(
    healthFamilies(view, false).find(({ name }) => name === 'vivarium_finding'),
  );
  expect([exported.includes('no-leader'), exported.includes('not-observed')]).toEqual([false, true]);
  expect(healthFamilies(view)[0]).toMatchObject({ name: 'vivarium_healthy', samples: [{ value: 0 }] });
});
