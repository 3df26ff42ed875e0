import { span } from '@vivarium/base';
import { expect, expectTypeOf, it } from 'vitest';
import type { Explanation } from '../../src/health/engine/causes.ts';
import { en } from '../../src/health/engine/en.ts';
import { alertOf } from '../../src/health/rule-settings.ts';
import { RULES } from '../../src/health/rules/all-rules.ts';

const after = (ms = 0): string => (ms === 0 ? 'at once' : span(ms, 'en'));

it('gives each rule its own names', () => {
  const names = RULES.flatMap((rule) => [...new Set([rule.id, alertOf(rule).name])]);
  expect(names).toEqual([...new Set(names)]);
});

it('lists the rules in docs/reference/health-rules.md; renew it with --update', async () => {
  const rows = RULES.map((rule) => {
    const { name, forMs } = alertOf(rule);
    const alert = rule.level === 'advice' ? 'if listed' : after(forMs);
    return [
      `\`${rule.id}\``,
      en.report.levels[rule.level],
      rule.when,
      rule.limit ?? '',
      after(rule.pendingMs),
      name === rule.id ? alert : `${alert}, as \`${name}\``,
    ];
  });
  const head = ['Rule', 'Level', 'Reports when', 'Limit', 'Finding after', 'Alert after'];
  const table = [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
  const intro =
    'This table is generated from the rules. A finding can have a different level than its rule, for example when a limit is reached.\n' +
    '[Health](../guide/health.md) explains the levels. If a rule lacks a data source, the dashboard names it in Settings.';
  await expect(`# Health rules\n\n${intro}\n\n${table}`).toMatchFileSnapshot(
    '../../../../docs/reference/health-rules.md',
  );
});

it('gives every rule about the ensemble an area', () => {
  const ids = RULES.filter(({ area }) => area === null).map(({ id }) => id);
  expect(ids).toEqual(['audit', 'dashboard-disk']);
});

it('rejects an unknown rule ID in the table of causes at compile time', () => {
  type RuleName = Explanation['causes' | 'symptoms'][number];
  expectTypeOf<'no-leader' | 'application-gone' | 'log-warnings:pause'>().toExtend<RuleName>();
  expectTypeOf<'no-such-rule'>().not.toExtend<RuleName>();
  expectTypeOf<'no-such-rule:pause'>().not.toExtend<RuleName>();
});
