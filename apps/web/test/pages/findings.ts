import type { Finding, HealthView, LocalText, UncheckedRule } from '@vivarium/contract';

const text = (en: string): LocalText => ({ en, zh: en });

export function finding(rule: string, facts: Partial<Finding> = {}): Finding {
  return {
    id: rule,
    rule,
    level: 'now',
    subject: { kind: 'member', name: '127.0.0.1:2181' },
    text: text(`Found ${rule}`),
    evidence: text(''),
    source: text(''),
    consequence: text(''),
    fix: text(''),
    copy: null,
    link: null,
    value: null,
    sinceMs: 0,
    dueMs: null,
    mute: null,
    ...facts,
  };
}

export function passed(rule: string): HealthView['passed'][number] {
  return { rule, title: text(rule), summary: null };
}

export function unchecked(rule: string, facts: Partial<UncheckedRule> = {}): UncheckedRule {
  return { rule, title: text(rule), reason: text('No answer.'), setting: null, isPending: false, ...facts };
}
