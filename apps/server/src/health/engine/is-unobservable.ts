import type { MissingData } from './collector.ts';

/** What makes two gaps the same. */
export type GapIdentity = Pick<MissingData, 'code' | 'about' | 'members'>;

/**
 * Whether a problem that a rule does not find any more may only be out of its sight. The gaps that the rule already had
 * when it last found the problem cannot be the reason, so they are passed as `knownGaps` and ignored.
 */
export function isUnobservable(
  about: string | null,
  missingData: readonly MissingData[],
  knownGaps: readonly GapIdentity[] = [],
): boolean {
  const concerns = ({ members }: MissingData): boolean =>
    members === undefined || about === null || members.some((name) => about.split(' ').includes(name));
  return missingData.some((gap) => concerns(gap) && !knownGaps.some((old) => covers(old, gap)));
}

function covers(old: GapIdentity, { code, about, members = [] }: MissingData): boolean {
  return old.code === code && old.about === about && members.every((name) => old.members?.includes(name));
}
