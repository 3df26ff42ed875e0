import type { AclView, WriteGuard } from '@vivarium/contract';
import { refuse } from '../../base/faults.ts';
import type { LockOut } from '../../writes/guard/lock-out.ts';
import type { Identity } from '../../writes/znodes/identity.ts';

/**
 * Checks whether an ACL would lock out everybody or the dashboard. Returns the lock-out's error code if the request has
 * confirmed it, or null if there is no lock-out.
 * @throws LOCKS_EVERYBODY, LOCKS_DASHBOARD if the request has not confirmed the lock-out
 */
export async function confirmedLockOut(
  { identity }: { readonly identity: Identity },
  { acl, guard }: { readonly acl: readonly AclView[]; readonly guard?: WriteGuard | undefined },
): Promise<LockOut | null> {
  const lockOut = await identity.lockOutOf(acl);
  if (lockOut !== null && guard?.lockOut !== true) throw refuse(lockOut);
  return lockOut;
}
