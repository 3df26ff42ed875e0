import { type AclView, storedAcl, type WriteGuard } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import type { SessionLogins } from '../../writes/acl/identity.ts';
import { checkKeeperStoresAcl, type LockOut } from '../../writes/acl/lock-out.ts';
import type { GuardedWrites } from '../../writes/guard/guarded-writes.ts';

/**
 * Checks whether an ACL, as the servers will store it, would lock out everybody or the dashboard. Returns the
 * lock-out's error code if the request has confirmed it, or null if there is no lock-out.
 * @throws LOCKS_EVERYBODY, LOCKS_DASHBOARD, KEEPER_DROPS_ACL if the request has not confirmed the ACL
 */
export async function confirmedLockOut(
  { identity, writes }: { readonly identity: SessionLogins; readonly writes: GuardedWrites },
  { acl, guard }: { readonly acl: readonly AclView[]; readonly guard?: WriteGuard | undefined },
): Promise<LockOut | null> {
  const lockOut = await identity.lockOutOf(storedAcl(acl, writes.keeperRelease).acl);
  if (guard?.lockOut === true) return lockOut;
  if (lockOut !== null) throw apiError(lockOut);
  checkKeeperStoresAcl(acl, writes.keeperRelease);
  return null;
}
