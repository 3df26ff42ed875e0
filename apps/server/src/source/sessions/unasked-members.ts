import type { BlindSpot, MemberView } from '@vivarium/contract';

const NOT_POLLED = { code: 'memberNotPolled' } as const;
const UNLISTED = { code: 'membersUnknown' } as const;

/** Returns the members to which the dashboard sends no commands, or a note that there may be such members. */
export function unaskedOf(members: readonly MemberView[], word: string): BlindSpot[] {
  const unpolled = members.filter(({ isPolled }) => isPolled === false);
  if (unpolled.length > 0)
    return unpolled.map(({ id }) => ({ member: id, word, reason: NOT_POLLED, line: null }));
  // Without the configuration, only a standalone server is known to have no other members.
  const unsure = members.find(
    ({ server, mode }) => server === undefined && mode !== null && mode !== 'standalone',
  );
  return unsure === undefined ? [] : [{ member: unsure.id, word, reason: UNLISTED, line: null }];
}
