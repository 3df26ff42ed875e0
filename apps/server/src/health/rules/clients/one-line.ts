import type { ByLanguage, FindingText } from '@vivarium/base';
import { LEVELS } from '../../engine/levels.ts';
import type { FindingDraft } from '../../engine/rule.ts';
import { aboutClients, sortedUnique } from '../logs/logged.ts';

/** Puts the findings about several clients below one summary, because workers are usually replaced together. */
export function inOneLine(
  findings: readonly FindingDraft[],
  hosts: readonly string[],
  texts: ByLanguage<FindingText>,
  key = 'many',
): readonly FindingDraft[] {
  const level = LEVELS.find((each) => findings.some((part) => part.level === each));
  if (findings.length < 2 || level === undefined) return findings;
  const { subject } = hosts.length > 0 ? aboutClients(sortedUnique(hosts)) : (findings[0] as FindingDraft);
  const link = { page: 'sessions', search: {} };
  // A client that is only advice must not raise the alert of the others again.
  const units = sortedUnique(findings.flatMap((part) => (part.level === level ? part.subject.name : [])));
  const times = findings.flatMap(({ sinceMs }) => sinceMs ?? []);
  return [
    {
      ...(times.length === 0 ? {} : { sinceMs: times.reduce((first, ms) => Math.min(first, ms)) }),
      subject,
      link,
      isSummary: true,
      isCrowd: true,
      units,
      key,
      level,
      value: findings.length,
      texts,
    },
    ...findings.map((part) => ({ ...part, partOf: key })),
  ];
}
