import { BlockList, isIP } from 'node:net';
import { type AclView, type FaultCode, isHashedDigest, isPlainDigest, storedAcl } from '@vivarium/contract';
import { digestIdOf, Perms } from '@vivarium/jute';

/** The identities that a ZooKeeper session has authenticated with. */
export interface SessionIdentities {
  /** Answer of `whoAmI`; null if the servers do not support it. */
  readonly identities: readonly { readonly scheme: string; readonly id: string }[] | null;
  /** ACL ids of the session's digest logins, including the hash. */
  readonly digestIds: readonly string[];
}

/** An anonymous session. */
export const NO_LOGIN: SessionIdentities = { identities: [], digestIds: [] };

export type LockOut = Extract<FaultCode, 'LOCKS_EVERYBODY' | 'LOCKS_DASHBOARD'>;

/** Hashes digest ids that were typed as `user:password`. Other entries stay unchanged. */
export function withHashes(acl: readonly AclView[]): AclView[] {
  return acl.map((entry) =>
    entry.scheme === 'digest' && isPlainDigest(entry.id) ? { ...entry, id: digestIdOf(entry.id) } : entry,
  );
}

/**
 * Checks whether setting `acl` would prevent everybody, or just the dashboard, from changing the ACL again. Returns the
 * matching error code, or null if the dashboard could still change the ACL.
 */
export function lockOutOf(acl: readonly AclView[], us: SessionIdentities): LockOut | null {
  // A superuser passes every ACL.
  if (us.identities?.some(({ scheme }) => scheme === 'super') === true) return null;
  const admins = acl.filter((entry) => (entry.perms & Perms.admin) !== 0 && canBeMatched(entry));
  if (admins.length === 0) return 'LOCKS_EVERYBODY';
  return admins.some((entry) => isOurs(entry, us)) ? null : 'LOCKS_DASHBOARD';
}

/** Returns the permissions that an ACL may grant a session. What cannot be known counts as granted. */
export function permsOf(acl: readonly AclView[], us: SessionIdentities): number {
  if (acl.length === 0 || us.identities?.some(({ scheme }) => scheme === 'super') === true) return Perms.all;
  return acl.filter((entry) => mayBeOurs(entry, us)).reduce((all, entry) => all | entry.perms, 0);
}

/** Whether an ACL may grant a session all of `perms`. */
export function aclMayGrant(acl: readonly AclView[], perms: number, us: SessionIdentities): boolean {
  return (perms & ~permsOf(acl, us)) === 0;
}

/** Whether an entry that a server has shown may apply to a session. */
export function mayBeOurs(entry: AclView, us: SessionIdentities): boolean {
  // Servers may hide the hash of a digest id, so compare its user.
  const users = us.digestIds.map((id) => id.replace(/:.*/s, ':x'));
  return isOurs(entry, us) || (entry.scheme === 'digest' && users.includes(entry.id));
}

/** Returns a standing to which no entry applies merely because the servers cannot name the session's identities. */
export function provenIdentities(us: SessionIdentities): SessionIdentities {
  return { ...us, identities: us.identities ?? [] };
}

/** Returns the risks of setting an ACL. Without `us`, it is that of a new znode, which locks nobody out of anything. */
export function aclRisks(
  acl: readonly AclView[],
  keeperRelease: string | null,
  us?: SessionIdentities,
): { readonly lockOut: LockOut | null; readonly dropsEntries: boolean } {
  const stored = storedAcl(acl, keeperRelease);
  return { lockOut: us ? lockOutOf(stored.acl, us) : null, dropsEntries: stored.dropped.length > 0 };
}

function canBeMatched({ scheme, id }: AclView): boolean {
  return scheme !== 'digest' || isHashedDigest(id);
}

function isOurs({ scheme, id }: AclView, { identities, digestIds }: SessionIdentities): boolean {
  // An `auth` entry always matches: the server replaces it with the identities of the session that sets the ACL.
  if (scheme === 'world' || scheme === 'auth') return true;
  if (scheme === 'digest') return digestIds.includes(id);
  // If the servers lack `whoAmI`, the session's other identities are unknown. Assume that the entry matches.
  if (identities === null) return true;
  return identities.some(
    (mine) => mine.scheme === scheme && (mine.id === id || (scheme === 'ip' && isWithinRange(mine.id, id))),
  );
}

/** Whether an address is in a range such as `10.0.0.0/8`. */
function isWithinRange(address: string, range: string): boolean {
  const [network = '', bits] = range.split('/');
  const family = isIP(network) === 6 ? 'ipv6' : 'ipv4';
  if (bits === undefined || isIP(network) === 0 || isIP(address) !== isIP(network)) return false;
  const list = new BlockList();
  try {
    list.addSubnet(network, Number(bits), family);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return false;
  }
  return list.check(address, family);
}
