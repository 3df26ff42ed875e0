import { type AclView, hasDigest, isMaskedAcl, maskDigests } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import type { EnsembleAuthorizer, Principal } from '../../base/principal.ts';

/**
 * Whether somebody may see the password hashes in the ACL of a znode. The hashes have no salt, and a guessed password
 * opens ZooKeeper past all roles and masks, so only people who may change that ACL get them.
 */
export function maySeeHashes(may: EnsembleAuthorizer, principal: Principal, path: string): boolean {
  return may(principal, 'edit', path);
}

/** Returns a view of a znode with the ACL that this person may see. */
export function withShownAcl<View extends { readonly path: string; readonly acl: AclView[] }>(
  may: EnsembleAuthorizer,
  principal: Principal,
  view: View,
): View {
  return maySeeHashes(may, principal, view.path) ? view : { ...view, acl: maskDigests(view.acl) };
}

/** Refuses to copy hashes that somebody may not see, because the ACL of the copy would show them. @throws HASH_HIDDEN */
export function permitAclCopy(
  may: EnsembleAuthorizer,
  principal: Principal,
  path: string,
  acl: readonly AclView[],
): void {
  if (hasDigest(acl) && !isMaskedAcl(acl) && !maySeeHashes(may, principal, path))
    throw apiError('HASH_HIDDEN', { about: path });
}
