import type { AclView } from '../tree/node.ts';

/** ClickHouse Keeper's own nodes. It has no `/zookeeper`, and refuses writes here. */
export const KEEPER_SYSTEM_PATH = '/keeper';

const ALL_PERMS = 31;
const OPEN: AclView = { scheme: 'world', id: 'anyone', perms: ALL_PERMS };

/**
 * Returns the release of a member that is a ClickHouse Keeper, such as `25.8.10.7`; null if no member is one. The release
 * is empty if only the handshake has identified the member.
 */
export function keeperReleaseOf(members: readonly { readonly version: string | null }[]): string | null {
  for (const { version } of members) {
    const found = /^ClickHouse Keeper ?v?([\d.]*)/.exec(version ?? '');
    if (found !== null) return found[1] ?? '';
  }
  return null;
}

export interface StoredAcl {
  /** The ACL that remains if all of `dropped` are dropped. */
  readonly acl: readonly AclView[];
  /** Entries that the server may drop without an error. */
  readonly dropped: readonly AclView[];
}

/**
 * Returns the entries of an ACL that the server is sure to store. `keeperRelease` is null for ZooKeeper, which stores every entry.
 *
 * Keeper keeps `auth` and `digest` entries, and from 25.7 `world` entries with fewer than all permissions. If nothing
 * is left, the znode is open to all. Source: `fixupACL` in ClickHouse's KeeperStorageImpl.cpp. Some patch releases and
 * the newest releases keep more `world` entries; the release number does not tell which. So the result
 * suits a lock-out check, but must not be shown as the ACL that the znode will have.
 */
export function storedAcl(asked: readonly AclView[], keeperRelease: string | null): StoredAcl {
  const isKnown = ({ scheme }: AclView): boolean => ['world', 'auth', 'digest'].includes(scheme);
  // Keeper refuses an ACL without a known scheme, so nothing is dropped silently.
  if (keeperRelease === null || !asked.some(isKnown)) return { acl: asked, dropped: [] };
  const [year = 0, month = 0] = keeperRelease.split('.').map(Number);
  const keepsWorld = year * 100 + month >= 2507;
  const retained = asked.filter(
    (entry) => isKnown(entry) && (entry.scheme !== 'world' || (keepsWorld && !isOpenEntry(entry))),
  );
  if (retained.length === 0) return { acl: [OPEN], dropped: asked.filter((entry) => !isOpenEntry(entry)) };
  return { acl: retained, dropped: asked.filter((entry) => !retained.includes(entry)) };
}

/** Whether an ACL entry permits everything to everybody. */
export function isOpenEntry({ scheme, id, perms }: AclView): boolean {
  return scheme === 'world' && id === 'anyone' && perms === ALL_PERMS;
}
