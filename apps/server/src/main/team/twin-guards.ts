// Several entries of vivarium.yaml can lead to one ZooKeeper, for example with different chroots. Such entries are
// twins. A mask, a protected path or the lock of a PROD tag would be useless if a twin lacked it, so twins share them.
import { formatEndpoint, parseConnectString } from '@vivarium/client';
import { type DeclaredEnsemble, type DeclaredTeam, isProdTag } from '@vivarium/config';
import { movedPath } from '@vivarium/jute';
import { protectedBelow, seenFrom } from '../../base/chroot.ts';
import { maskedBelow, maskSeenFrom } from '../../base/mask-pattern.ts';
import type { TwinGuards } from '../../base/team-settings.ts';
import { hostsIn } from '../../storage/state/known-ensembles.ts';

/**
 * Returns the safeguards that each entry gets from its twins, by name. Entries with a common address are always twins,
 * even if one of them cannot start.
 *
 * @param found the twins that a comparison with the servers has found, by the name of the compared entry
 */
export function twinGuardsOf(
  { ensembles }: DeclaredTeam,
  found: ReadonlyMap<string, readonly string[]> = new Map(),
): Map<string, TwinGuards> {
  const addresses = new Map(ensembles.map((each) => [each, addressesOf(each)]));
  const leadsTo = (one: DeclaredEnsemble, other: DeclaredEnsemble): boolean =>
    found.get(one.name)?.includes(other.name) === true ||
    addresses.get(one)?.some((address) => addresses.get(other)?.includes(address)) === true;
  return new Map(
    ensembles.map((own) => {
      const twins = ensembles.filter((each) => each !== own && (leadsTo(own, each) || leadsTo(each, own)));
      return [own.name, guardsFrom(twins, own.chroot ?? '/')];
    }),
  );
}

function guardsFrom(twins: readonly DeclaredEnsemble[], root: string): TwinGuards {
  // A declared path counts both with and without its entry's chroot, but never outside that chroot.
  const masks = twins.flatMap(({ chroot = '/', mask }) =>
    mask.flatMap((each) => maskedBelow(chroot, each)).map((each) => movedPath(each, '/', chroot)),
  );
  const protect = twins.flatMap(({ chroot = '/', writes }) =>
    protectedBelow(chroot, writes.protect).map((each) => movedPath(each, '/', chroot)),
  );
  const prod = twins.find(({ tag, writes }) => isProdTag(tag) && (writes.mode ?? 'locked') === 'locked');
  return {
    names: twins.map(({ name }) => name),
    mask: [...new Set(masks.flatMap((each) => maskSeenFrom(root, each)))],
    protect: [...new Set(protect.flatMap((each) => seenFrom(root, each)))],
    lock: prod === undefined ? null : `tag: ${prod.tag} on ${prod.name}`,
  };
}

/** Includes the route, because the same host names can exist behind two jump hosts or in two Kubernetes clusters. */
function addressesOf({ connect, tunnel, proxy }: DeclaredEnsemble): string[] {
  const hosts = hostsIn(parseConnectString(connect).hosts.map(formatEndpoint).join(','));
  return hosts.map((host) => JSON.stringify([host, tunnel, proxy]));
}
