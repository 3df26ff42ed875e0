import type { Finding } from '@vivarium/contract';

/** Findings that share a row. */
export type FindingGroup = readonly [Finding, ...Finding[]];

export const memberOf = ({ subject }: Finding): string => subject.label ?? subject.name;

const withoutMember = (finding: Finding): string => finding.text.en.replaceAll(memberOf(finding), '');

/** Joins the findings that say the same about different members, apart from their figures. Keeps the order. */
export function joinAlike(findings: readonly Finding[]): FindingGroup[] {
  const rows = new Map<string, FindingGroup>();
  for (const finding of findings) {
    const { id, rule, subject } = finding;
    const key = subject.kind === 'member' ? `${rule} ${withoutMember(finding).replace(/[\d.,]+/g, '')}` : id;
    const row = rows.get(key);
    // One member can have several findings that differ only in a figure.
    if (row?.some((each) => each.subject.name === subject.name)) rows.set(id, [finding]);
    else rows.set(key, row === undefined ? [finding] : [...row, finding]);
  }
  return [...rows.values()];
}

/** Whether exactly the same is said about each of the ensemble's members. */
export function isAboutAll(row: FindingGroup, members: number): boolean {
  const isNamed = row[0].text.en.includes(memberOf(row[0]));
  return isNamed && row.length > 1 && row.length === members && new Set(row.map(withoutMember)).size === 1;
}

/** Replaces the name of a member in a sentence by words such as "each member". */
export function withSubject(sentence: string, name: string, words: string): string {
  // Chinese sets blanks around a Latin name, and none between its own words.
  const text = sentence.replaceAll(name, words).replace(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '');
  return sentence.startsWith(name) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}
