import { MANY_NAMES, type OwnerLookup, type OwningApplication } from '@vivarium/applications';
import { ExpiringCache } from '../../../base/expiring-cache.ts';
import type { EnsembleClients } from '../../../source/connection/ensemble-clients.ts';
import { clientTree } from '../../../tree/client-tree.ts';
import { ApplicationOwners } from './application-owners.ts';

const TTL_MS = 600_000;
const DEADLINE_MS = 10_000;

/**
 * The application whose root lies above the chroot of a connection, as Kafka's does for `/kafka/brokers`. No search
 * inside the chroot can find it, so the chroot's ancestors are examined on a short session without a chroot.
 */
export class EnclosingApplication {
  readonly chroot: string;
  readonly #owner: ExpiringCache<OwningApplication | null>;

  constructor(clients: EnsembleClients, nowMs: () => number) {
    this.chroot = clients.chroot || '/';
    this.#owner = new ExpiringCache({ ttlMs: TTL_MS, nowMs, read: () => ownerOfChroot(clients) });
  }

  /** Returns null if there is none. Its root includes the chroot. @throws errors of the ZooKeeper reads */
  owner(): Promise<OwningApplication | null> {
    return this.#owner.get();
  }

  /** Returns `inside`, unless this application owns the whole chroot. @throws as `owner` */
  async around(inside: OwnerLookup): Promise<OwnerLookup> {
    const owner = await this.owner();
    if (owner === null) return inside;
    const ofAll = async (): Promise<OwningApplication> => ({ ...owner, root: '/' });
    return { of: ofAll, within: ofAll, commandFor: async () => null };
  }
}

async function ownerOfChroot(clients: EnsembleClients): Promise<OwningApplication | null> {
  if (clients.chroot === '') return null;
  const client = clients.below('').open({ acceptReadOnly: true, requestDeadlineMs: DEADLINE_MS });
  try {
    await client.connect({ deadlineMs: DEADLINE_MS });
    const tree = clientTree(() => client);
    const owner = await new ApplicationOwners(tree, MANY_NAMES, []).of(clients.chroot);
    return owner?.isKnown === true ? owner : null;
  } finally {
    await client.close({ deadlineMs: 500 });
  }
}
