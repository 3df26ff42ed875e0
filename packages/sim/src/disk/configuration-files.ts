import { type DiskOrder, type Membership, type PeerConfig, readMembership } from '@vivarium/engine';
import type { SimDirectory } from './sim-directory.ts';

type StoreOrder = Extract<DiskOrder, { type: 'storeConfiguration' }>;

/** Replaces a configuration file through a rename, which becomes durable only when the directory is synced. */
export function writeConfiguration(directory: SimDirectory, { name, text }: StoreOrder): void {
  const temporary = directory.create(`${name}.tmp`);
  temporary.append(new TextEncoder().encode(text));
  temporary.sync();
  directory.rename(`${name}.tmp`, name);
}

/**
 * Returns a copy of `peer` with the committed and proposed configurations from disk. If the committed one no longer
 * lists this server, the server is added as an observer, as if its administrator had added a `server.N` line.
 */
export function withStoredConfiguration(peer: PeerConfig, directory: SimDirectory): PeerConfig {
  const stored = configurationIn(directory, 'committed') ?? peer.membership;
  const own = peer.membership.members.get(peer.sid);
  const isMissing = own !== undefined && !stored.members.has(peer.sid);
  const members = isMissing
    ? new Map([...stored.members, [peer.sid, { ...own, role: 'observer' as const }]])
    : stored.members;
  return { ...peer, membership: { ...stored, members }, proposed: configurationIn(directory, 'proposed') };
}

function configurationIn(directory: SimDirectory, name: StoreOrder['name']): Membership | null {
  const file = directory.find(name);
  return file === undefined ? null : readMembership(new TextDecoder().decode(file.contents()));
}
