import { span } from '@vivarium/base';
import { expect, expectTypeOf, it } from 'vitest';
import type { Explanation } from '../../src/health/engine/causes.ts';
import { en } from '../../src/health/engine/en.ts';
import { alertOf } from '../../src/health/rule-settings.ts';
import { RULES } from '../../src/health/rules/all-rules.ts';
import { RULE_GUIDES } from './rule-guides.ts';

const after = (ms = 0): string => (ms === 0 ? 'at once' : `after ${span(ms, 'en')}`);

it('gives each rule its own names', () => {
  const names = RULES.flatMap((rule) => [...new Set([rule.id, alertOf(rule).name])]);
  expect(names).toEqual([...new Set(names)]);
});

const INTRO = `# Health rules

This page is generated from the rules. To link to a rule, add its ID to the address, as in \`health-rules.md#no-leader\`. A finding can have a different level than its rule, for example when a limit is reached.
[Health](../guide/health.md) explains the levels. If a rule lacks a data source, the dashboard names it in Settings.
`;

const AREAS = {
  quorum: 'Quorum and members',
  latency: 'Latency and load',
  clients: 'Clients',
  data: 'Data',
  applications: 'Applications',
  security: 'Security',
  own: 'Vivarium itself',
};

function describeRule(rule: (typeof RULES)[number]): string {
  const { name, forMs } = alertOf(rule);
  const guides = RULE_GUIDES.filter(([, , ids]) => ids.some((id) => id === rule.id));
  expect(guides, `the guide of ${rule.id}`).toHaveLength(1);
  const [title, address] = guides[0] ?? [];
  const alert = rule.level === 'advice' ? 'only if the rule is listed' : after(forMs);
  const facts = [
    `Reports when: ${rule.when}.`,
    `Level: ${en.report.levels[rule.level]}.${rule.limit === undefined ? '' : ` Limit: ${rule.limit}.`}`,
    `Finding: ${after(rule.pendingMs)}. Alert: ${alert}${name === rule.id ? '' : `, as \`${name}\``}.`,
    `Guide: [${title}](../guide/${address}).`,
  ];
  return `### ${rule.id}\n\n${facts.map((fact) => `- ${fact}\n`).join('')}`;
}

it('lists the rules in docs/reference/health-rules.md; renew it with --update', async () => {
  const byArea = Map.groupBy(RULES, ({ area }) => area ?? 'own');
  expect([...byArea.keys()].sort()).toEqual(Object.keys(AREAS).sort());
  const sections = Object.entries(AREAS).flatMap(([area, title]) => [
    `## ${title}\n`,
    ...(byArea.get(area as keyof typeof AREAS) ?? []).map(describeRule),
  ]);
  await expect([INTRO, ...sections].join('\n')).toMatchFileSnapshot(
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
