import type { ByLanguage, FindingText } from '@vivarium/base';
import { LEVELS } from '../../engine/levels.ts';
import type { FindingDraft } from '../../engine/rule.ts';
import { aboutClients, distinct } from '../logs/logged.ts';

/** Puts the findings about several clients below one summary, because workers are usually replaced together. */
export function inOneLine(
  found: readonly FindingDraft[],
  hosts: readonly string[],
  texts: ByLanguage<FindingText>,
): readonly FindingDraft[] {
  const level = LEVELS.find((each) => found.some((part) => part.level === each));
  if (found.length < 2 || level === undefined) return found;
  const { subject } = hosts.length > 0 ? aboutClients(distinct(hosts)) : (found[0] as FindingDraft);
  const link = { page: 'sessions', search: {} };
  // A client that is only advice must not raise the alert of the others again.
  const units = distinct(found.flatMap((part) => (part.level === level ? part.subject.name : [])));
  return [
    { subject, link, isSummary: true, isCrowd: true, units, key: 'many', level, value: found.length, texts },
    ...found.map((part) => ({ ...part, partOf: 'many' })),
  ];
}
