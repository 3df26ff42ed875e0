import { OPEN_ACL } from '@vivarium/client';
import { type AclView, isMaskedAcl } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import { aclMayGrant, lockOutOf, type SessionIdentities } from './lock-out.ts';

/**
 * Returns the ACL that a new znode without one of its own gets below a parent. Returns null if the user must choose
 * one, because the parent's is not known in full (null or masked) or would lock the session `us` out.
 */
export function inheritableAcl(
  parent: readonly AclView[] | null,
  us: SessionIdentities,
): readonly AclView[] | null {
  if (parent === null || isMaskedAcl(parent)) return null;
  // Servers treat an empty ACL as open, but do not accept one.
  if (parent.length === 0) return OPEN_ACL;
  // A create that the parent forbids either fails with NOAUTH, or reaches servers that do not check ACLs.
  return lockOutOf(parent, us) === null || !aclMayGrant(parent, Perms.create, us) ? parent : null;
}
