import type { Person } from '../../base/principal.ts';

type Claims = Readonly<Record<string, unknown>>;

interface ClaimNames {
  readonly userClaim?: string | null;
  readonly groupsClaim: string;
}

/**
 * Returns the person that the claims describe, identified by `userClaim`; without one by email, or else by `sub`.
 * Returns null if `userClaim` is missing, because the person would get another id than the access rules expect.
 */
export function personOf(claims: Claims, { userClaim = null, groupsClaim }: ClaimNames): Person | null {
  const id = userClaim === null ? (idIn(claims, 'email') ?? idIn(claims, 'sub')) : idIn(claims, userClaim);
  if (id === null) return null;
  const groups = valueIn(claims, groupsClaim);
  return {
    id: `user:${id.toLowerCase()}`,
    name: textOf(claims.name) ?? textOf(claims.preferred_username) ?? id,
    groups: [groups].flat().filter((each) => typeof each === 'string'),
    ...(groups === undefined && isOmitted(claims, groupsClaim) ? { areGroupsOmitted: true } : {}),
  };
}

/** Ignores an email address that is marked as unverified, because users can often enter any address in their profile. */
function idIn(claims: Claims, claim: string): string | null {
  // Cognito sends the mark as text. Entra ID sends `xms_edov` instead.
  const isUnverified = [claims.email_verified, claims.xms_edov].some((mark) =>
    /^(?:false|0)$/i.test(String(mark)),
  );
  return claim === 'email' && isUnverified ? null : textOf(valueIn(claims, claim));
}

/** Whether the provider replaced the groups by a reference, as Entra ID does for more than 200. */
function isOmitted(claims: Claims, claim: string): boolean {
  const isReferred = (claims._claim_names as Claims | null | undefined)?.[claim] !== undefined;
  return isReferred || (claim === 'groups' && claims.hasgroups === true);
}

/** Returns the value of a claim, which may be nested, such as `realm_access.roles`. */
function valueIn(claims: Claims, claim: string): unknown {
  if (claims[claim] !== undefined) return claims[claim];
  let claimValue: unknown = claims;
  for (const part of claim.split('.')) claimValue = (claimValue as Claims | null | undefined)?.[part];
  return claimValue;
}

const textOf = (value: unknown): string | null => (typeof value === 'string' && value !== '' ? value : null);
