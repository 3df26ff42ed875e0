import type { ZooKeeper } from '@vivarium/client';
import { isMaskedAcl } from '@vivarium/contract';
import { clientTree } from '../../tree/client-tree.ts';
import { orNull, orRefusal } from '../../tree/tree-reader.ts';
import type { NodeWithKind, ZnodeReader } from '../../tree/znode-reader.ts';
import { ancestorsToStore } from '../undo/emptied-ancestors.ts';
import { type Recreation, traitsOf, type UndoStep } from '../undo/undo-step.ts';

/** Returns the step that undoes a delete, with the ancestors that the servers may remove; null if there is none. */
export async function undoStepForDelete(
  client: ZooKeeper,
  reader: ZnodeReader,
  node: NodeWithKind,
): Promise<UndoStep | null> {
  const step = recreationOf(node);
  if (step === null) return null;
  const ancestors = await ancestorsToStore(new Set([step.path]), async (path) => {
    const stat = orNull(await clientTree(() => client).stat(path));
    return stat && { stat, made: await reader.kindOf(path, stat) };
  });
  const read = await Promise.all(ancestors.map((path) => orRefusal(() => reader.read(path))));
  const parents = read.flatMap((each) => (typeof each === 'string' ? [] : (recreationOf(each) ?? [])));
  return parents.length === 0 ? step : { ...step, parents };
}

/** An ephemeral node belongs to its session, and an ACL that cannot be read in full cannot be set again. */
function recreationOf({ view, made }: NodeWithKind): Recreation | null {
  const { path, acl, stat } = view;
  const { kind, ttlMs } = made;
  if (kind === 'ephemeral' || view.aclFault !== null || isMaskedAcl(acl)) return null;
  const data = view.isNull === true ? null : view.data;
  const write = { czxid: stat.czxid, version: stat.version, aversion: stat.aversion };
  return { op: 'create', path, data, acl, kind, ttlMs, ...traitsOf(stat, made), write };
}
