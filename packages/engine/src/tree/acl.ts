import { type Acl, digestIdOf, JuteError, Perms } from '@vivarium/jute';
import { isDigestId, maskedDigestId } from './acl-digest.ts';
import { ipMatches, isIpExpression } from './acl-ip.ts';
import { isDistinguishedName, isKerberosName } from './acl-names.ts';

export { digestIdOf } from '@vivarium/jute';

// Access control. Source: Apache's ZooKeeperServer.checkACL, PrepRequestProcessor.fixupACL and its providers.

/** One identity of a connection. */
export interface AuthId {
  readonly scheme: string;
  readonly id: string;
}

/** ACL entry as a client sent it. kazoo sends empty strings as null. */
export interface RequestedAcl {
  readonly perms: number;
  readonly scheme: string | null;
  readonly id: string | null;
}

/** The part of the configuration that identities depend on; `MemberConfig` includes it. */
export interface AuthConfig {
  readonly superDigest: string | null;
  readonly digestAuthEnabled: boolean;
}

/** world:anyone with all permissions, the usual ACL. */
export const OPEN_ACL: readonly Acl[] = [{ perms: Perms.all, scheme: 'world', id: 'anyone' }];

interface Scheme {
  /** True if ids of this scheme identify a user, so that an ACL entry with the scheme `auth` expands to them. */
  readonly authenticates: boolean;
  isValid(id: string): boolean;
  matches(held: string, wanted: string): boolean;
}

function isSame(held: string, wanted: string): boolean {
  return held === wanted;
}

/** Rules of each ACL scheme. `world` and `auth` are handled separately, and ACLs cannot use `super`. */
const SCHEMES: ReadonlyMap<string, Scheme> = new Map<string, Scheme>([
  ['ip', { authenticates: false, isValid: isIpExpression, matches: ipMatches }],
  ['digest', { authenticates: true, isValid: isDigestId, matches: isSame }],
  ['x509', { authenticates: true, isValid: isDistinguishedName, matches: isSame }],
  [
    'sasl',
    {
      authenticates: true,
      isValid: isKerberosName,
      matches: (held, wanted) => held === 'super' || held === wanted,
    },
  ],
]);

/** Schemes that are available without configuration, as in Apache's server. */
export const DEFAULT_SCHEMES: ReadonlySet<string> = new Set(['ip', 'digest']);

function isSuper(ids: readonly AuthId[]): boolean {
  for (const held of ids) if (held.scheme === 'super') return true;
  return false;
}

/**
 * True if one of `ids` has the permission `perm`. If `perm` has several bits of Perms, any of them suffices. Entries
 * for the SASL user `anySaslUser` apply to every SASL user.
 */
export function allows(
  acl: readonly Acl[],
  perm: number,
  ids: readonly AuthId[],
  anySaslUser?: string | null,
): boolean {
  if (acl === OPEN_ACL || acl.length === 0 || isSuper(ids)) return true;
  for (const entry of acl) {
    if ((entry.perms & perm) === 0) continue;
    if (entry.scheme === 'world' && entry.id === 'anyone') return true;
    const scheme = SCHEMES.get(entry.scheme);
    if (scheme === undefined) continue;
    for (const held of ids) {
      if (held.scheme !== entry.scheme) continue;
      if (scheme.matches(held.id, entry.id) || (held.scheme === 'sasl' && entry.id === anySaslUser))
        return true;
    }
  }
  return false;
}

function withoutDuplicates(acl: readonly RequestedAcl[]): readonly RequestedAcl[] {
  if (acl.length === 1) return acl;
  const seen = new Set<string>();
  return acl.filter(({ perms, scheme, id }) => {
    const before = seen.size;
    return seen.add(`${perms} ${scheme?.length} ${scheme}${id}`).size > before;
  });
}

/** Expands an ACL entry with the scheme `auth` to one entry for each of the client's authenticated ids. */
function expandAuth(perms: number, ids: readonly AuthId[], schemes: ReadonlySet<string>): Acl[] {
  const expanded: Acl[] = [];
  for (const { scheme, id } of ids) {
    if (schemes.has(scheme) && SCHEMES.get(scheme)?.authenticates) expanded.push({ perms, scheme, id });
  }
  return expanded;
}

/**
 * Returns the ACL that create and setACL store for a client's request, or null if it is invalid (error -114).
 * `schemes` are those that this server supports. Throws JuteError for a null id in such a scheme or in `world`, because
 * Apache answers that as a malformed request.
 */
export function fixAcl(
  requested: readonly RequestedAcl[] | null,
  ids: readonly AuthId[],
  schemes: ReadonlySet<string> = DEFAULT_SCHEMES,
): Acl[] | null {
  if (requested === null || requested.length === 0) return null;
  const fixed: Acl[] = [];
  for (const { perms, scheme, id } of withoutDuplicates(requested)) {
    if (scheme === 'auth') {
      const expanded = expandAuth(perms, ids, schemes);
      if (expanded.length === 0) return null;
      fixed.push(...expanded);
      continue;
    }
    if (scheme === null || (scheme !== 'world' && !schemes.has(scheme))) return null;
    if (id === null) throw new JuteError('malformed', `an ACL of ${scheme} without an id`, 0);
    if (scheme === 'world' ? id !== 'anyone' : !SCHEMES.get(scheme)?.isValid(id)) return null;
    fixed.push({ perms, scheme, id });
  }
  return fixed;
}

/**
 * Returns the ids that an auth packet adds to its connection, or null if authentication fails (error -115).
 * `ip` adds nothing, because a connection has its address from the start. x509 and sasl ids come from
 * handshakes, never from auth packets.
 */
export function authenticate(scheme: string, data: Uint8Array | null, config: AuthConfig): AuthId[] | null {
  if (scheme === 'ip') return [];
  if (scheme !== 'digest' || !config.digestAuthEnabled || data === null) return null;
  const id = digestIdOf(new TextDecoder('utf-8', { ignoreBOM: true }).decode(data));
  const ids: AuthId[] = [];
  if (id === config.superDigest) ids.push({ scheme: 'super', id: '' });
  ids.push({ scheme: 'digest', id });
  return ids;
}

/** Hides the password digests in an ACL. getACL uses this for clients that may read a znode but not administer it. */
export function maskAcl(acl: readonly Acl[]): Acl[] {
  return acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: maskedDigestId(entry.id) } : entry));
}

/**
 * Returns the user name that whoAmI shows for an id, without any password digest. Returns "" for the scheme `super`,
 * which has no authentication provider.
 */
export function userOf(held: AuthId): string {
  if (held.scheme === 'digest') return held.id.split(':')[0] as string;
  return SCHEMES.has(held.scheme) ? held.id : '';
}
