import { joinPath } from '@vivarium/jute';
import type { TreeSample } from '../../tree/tree-sample.ts';
import { clientsBelow, countBelow, type NamedClient, type Recogniser } from './recogniser.ts';

/**
 * BookKeeper, usually at `/ledgers`. BookKeeperConstants.java defines the names: each bookie owns an ephemeral node in
 * `available`, or in `available/readonly` while it accepts no writes.
 */
export const bookkeeper: Recogniser<'bookkeeper', 'bookie'> = {
  parts: ['INSTANCEID', 'LAYOUT', 'available', 'cookies', 'idgen', 'underreplication'],
  async recognise(root, names, tree) {
    if (!names.has('available') || !names.has('LAYOUT')) return null;
    const { writable, readOnly, clients } = await bookiesAt(tree, root);
    const certainty = names.has('cookies') ? 'certain' : 'probable';
    return { certainty, facts: { kind: 'bookkeeper', bookies: writable, readOnly }, clients };
  },
};

export interface Bookies {
  readonly writable: number | null;
  readonly readOnly: number | null;
  readonly clients: readonly NamedClient<'bookie'>[];
}

/** Returns the bookies that are registered below the root of the ledgers. */
export async function bookiesAt(tree: TreeSample, root: string): Promise<Bookies> {
  const available = joinPath(root, 'available');
  const readOnlyPath = joinPath(available, 'readonly');
  const [all, readOnly, readOnlyNode, clients, others] = await Promise.all([
    countBelow(tree, available),
    countBelow(tree, readOnlyPath),
    tree.node(readOnlyPath),
    clientsBelow(tree, available, 'bookie'),
    clientsBelow(tree, readOnlyPath, 'bookie'),
  ]);
  // Do not count the `readonly` znode: it is a child of `available`, but it is not a bookie.
  const writable =
    all === null || readOnlyNode === 'unknown' ? null : all - (readOnlyNode === 'absent' ? 0 : 1);
  return { writable, readOnly, clients: [...clients, ...others] };
}
