import type { Person } from '../../base/principal.ts';

type Claims = Readonly<Record<string, unknown>>;

/**
 * Returns the person that the claims describe, identified by email or else by `sub`. An email marked as unverified is
 * ignored, because users can often enter any address in their profile.
 */
export function personOf(claims: Claims, groupsClaim: string): Person {
  const email = claims.email_verified === false ? null : textOf(claims.email);
  const id = email ?? textOf(claims.sub) ?? '';
  const name = textOf(claims.name) ?? textOf(claims.preferred_username) ?? id;
  return { id: `user:${id.toLowerCase()}`, name, groups: groupsOf(claims, groupsClaim) };
}

/** Returns the groups listed in a claim. `claim` may name a nested claim, such as `realm_access.roles`. */
function groupsOf(claims: Claims, claim: string): string[] {
  let found: unknown = claims[claim];
  if (found === undefined) {
    found = claims;
    for (const part of claim.split('.')) found = (found as Claims | null | undefined)?.[part];
  }
  return [found].flat().filter((each) => typeof each === 'string');
}

const textOf = (value: unknown): string | null => (typeof value === 'string' && value !== '' ? value : null);
