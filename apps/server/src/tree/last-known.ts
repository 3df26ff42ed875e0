import { ZooKeeperError } from '@vivarium/client';
import type { ChildrenPage, NodeView } from '@vivarium/contract';
import { ErrorCode } from '@vivarium/jute';
import { nodeKind } from './node-kind.ts';
import type { AgedReplica, ChildrenAsked, Replica, ReplicaNode } from './replica.ts';
import { statViewOf } from './stat-view.ts';

/**
 * Returns a node as of the last time the replica was in sync, without its ACL.
 * @throws NONODE, NOAUTH
 */
export function lastKnownNode({ replica, inSyncAtMs }: AgedReplica, path: string): NodeView {
  const node = replica.node(path);
  if (!node.isReadable) throw new ZooKeeperError(ErrorCode.noAuth, path);
  return {
    path,
    ...contentOf(replica, node),
    acl: [],
    aclFault: 'CONNECTIONLOSS',
    readAtMs: inSyncAtMs,
  };
}

/** Converts a znode from the local replica of the tree to the data and stat fields that the API returns. */
export function contentOf(
  replica: Replica,
  { path, stat, data }: ReplicaNode,
): Pick<NodeView, 'kindKnown' | 'data' | 'stat'> {
  const found = replica.kindOf(path, stat.czxid);
  const { owner, isKnown } = found === null ? nodeKind(stat.ephemeralOwner) : { ...found, isKnown: true };
  return {
    kindKnown: isKnown,
    data: Buffer.from(data ?? []).toString('base64'),
    stat: statViewOf(stat, owner),
  };
}

/**
 * Returns a page of children as of the last time the replica was in sync.
 * @throws NONODE, NOAUTH
 */
export function lastKnownChildren(
  { replica, inSyncAtMs }: AgedReplica,
  path: string,
  wanted: ChildrenAsked,
): ChildrenPage {
  const { stat, total, rows, more } = replica.children(path, wanted);
  return {
    path,
    stat: statViewOf(stat),
    total,
    rows: rows.map((row) => ({ name: row.name, stat: row.stat === null ? null : statViewOf(row.stat) })),
    more,
    readFrom: 'replica',
    readAtMs: inSyncAtMs,
  };
}
