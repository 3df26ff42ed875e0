import type { HealthView } from '@vivarium/contract';
import type { Family } from './prometheus.ts';

/**
 * Returns Prometheus metrics for the findings, and for the rules that passed or could not be checked. While the
 * ensemble is not observed, it may well have a leader, so the finding of `no-leader` is named `not-observed`.
 */
export function healthFamilies(
  { verdict, findings, passed, unchecked }: HealthView,
  isObserved = true,
): Family[] {
  const gauge = (name: string, text: string, samples: Family['samples']): Family => ({
    name: `vivarium_${name}`,
    type: 'gauge',
    text,
    samples,
  });
  const named = (rule: string): string => (rule === 'no-leader' && !isObserved ? 'not-observed' : rule);
  const isKnown = verdict.now > 0 || (verdict.state !== 'unknown' && verdict.state !== 'checking');
  const all = findings.map(({ rule, level, subject, mute }) => ({
    rule: named(rule),
    level,
    subject: subject.name,
    muted: String(mute !== null),
  }));
  const symptoms = findings.flatMap(({ rule, subject, symptomOf }) =>
    findings.flatMap((each) =>
      each.id === symptomOf ? { rule, subject: subject.name, cause: named(each.rule) } : [],
    ),
  );
  return [
    gauge('healthy', 'Whether all checks that could run passed; absent if unknown.', [
      { value: isKnown ? Number(verdict.state === 'healthy') : null },
    ]),
    gauge(
      'findings',
      'Findings that are neither muted nor symptoms, by level: now (Critical), soon (Warning) or advice.',
      (['now', 'soon', 'advice'] as const).map((level) => ({ labels: { level }, value: verdict[level] })),
    ),
    gauge('finding', 'Findings by rule and subject.', counted(all)),
    gauge(
      'symptom',
      'Findings in vivarium_finding that are explained by the rule in the cause label.',
      counted(symptoms),
    ),
    gauge('rule_unchecked', 'Whether a rule was partly or entirely unchecked.', [
      ...[...new Set([...passed, ...findings].map(({ rule }) => rule))]
        .filter((rule) => !unchecked.some((each) => each.rule === rule))
        .map((rule) => ({ labels: { rule }, value: 0 })),
      ...unchecked.map(({ rule }) => ({ labels: { rule }, value: 1 })),
    ]),
  ];
}

/** Counts equal sets of labels. A rule can have several findings about one subject, but a set may occur only once. */
function counted(all: readonly Readonly<Record<string, string>>[]): Family['samples'] {
  const counts = new Map<string, number>();
  for (const labels of all.map((each) => JSON.stringify(each)))
    counts.set(labels, (counts.get(labels) ?? 0) + 1);
  return [...counts].map(([labels, value]) => ({ labels: JSON.parse(labels), value }));
}
