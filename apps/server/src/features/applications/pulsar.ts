import type { RoleHolder } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { bookiesAt } from './bookkeeper.ts';
import { clientsBelow, countBelow, holderAt, jsonField, type Recogniser } from './recogniser.ts';

/**
 * Recognises Pulsar and the BookKeeper cluster that stores its messages. Brokers register in `loadbalance/brokers`
 * (LoadManager.java). The leading broker owns `loadbalance/leader` (LeaderElectionService.java). That node holds JSON
 * in the format of LeaderBroker.java.
 */
export const pulsar: Recogniser<'pulsar', 'broker' | 'bookie'> = {
  parts: [
    'admin',
    'bookies',
    'counters',
    'ledgers',
    'loadbalance',
    'managed-ledgers',
    'namespace',
    'pulsar',
    'resource-quota',
    'schemas',
    'stream',
  ],
  async recognise(root, names, tree) {
    if (!names.has('loadbalance') || !(names.has('managed-ledgers') || names.has('namespace'))) return null;
    const brokersPath = joinPath(root, 'loadbalance/brokers');
    const [brokers, leader, clients, bookies] = await Promise.all([
      countBelow(tree, brokersPath),
      leaderAt(tree, root),
      clientsBelow(tree, brokersPath, 'broker'),
      // `ledgers` may be missing, because BookKeeper can use another ensemble or root path.
      names.has('ledgers') ? bookiesAt(tree, joinPath(root, 'ledgers')) : null,
    ]);
    return {
      certainty: names.has('admin') ? 'certain' : 'probable',
      facts: { kind: 'pulsar', brokers, leader, bookies: bookies?.writable ?? null },
      clients: [...clients, ...(bookies?.clients ?? [])],
    };
  },
};

/** The extensible load manager elects at another path (ExtensibleLoadManagerImpl.java). */
async function leaderAt(tree: TreeSample, root: string): Promise<RoleHolder> {
  const leader = await holderAt(tree, joinPath(root, 'loadbalance/leader'), leaderIn);
  if (leader.is !== 'vacant') return leader;
  return holderAt(tree, joinPath(root, 'loadbalance/extension/leader'), leaderIn);
}

function leaderIn(data: Uint8Array): string | null {
  return jsonField(data, 'brokerId') ?? jsonField(data, 'serviceUrl')?.replace(/^https?:\/\//, '') ?? null;
}
