import { expect, it } from 'vitest';
import { quietStateOf } from '../../src/shared/alerts/quiet-state.ts';
import { finding, passed, unchecked } from './findings.ts';

it('shows "no problem" for an alert rule only if its check has passed', () => {
  const checks = {
    findings: [finding('lag')],
    passed: [passed('audit')],
    unchecked: [unchecked('slow-disk')],
  };
  const rules = ['lag', 'audit', 'slow-disk', 'certificate'].map((check) => ({ check }));
  expect(rules.map((rule) => quietStateOf(rule, checks))).toEqual(['found', 'well', 'unchecked', 'unused']);
  expect(rules.map((rule) => quietStateOf(rule, undefined))).toEqual(rules.map(() => 'unchecked'));
});
