import { parentOrNull } from '@vivarium/jute';
import type { PastTree, ReplicaReader } from '@vivarium/observe';
import { sequenceCounterOf } from '../../../tree/line-name.ts';
import { kindIn } from '../../../tree/node-kind.ts';
import type { ReplicaNode } from '../../../tree/replica.ts';
import { withoutMark } from '../unfinished-mark.ts';
import type { WantedNode } from './compare-nodes.ts';

/** A znode as it was at an earlier time. If the dashboard may not read the znode, its data and ACL are null. */
export interface PastNode extends WantedNode {
  readonly isHidden: boolean;
}

/**
 * Returns the znodes that a restore writes, parents first: the ancestors of `path` (created only if missing), the znode
 * itself and, if `isWhole`, all its descendants.
 *
 * @throws NONODE
 */
export async function* pastNodes(
  { reader }: PastTree,
  path: string,
  isWhole: boolean,
  signal?: AbortSignal,
): AsyncGenerator<PastNode[]> {
  const above: PastNode[] = [];
  for (let up = parentOrNull(path); up !== null && up !== '/'; up = parentOrNull(up))
    above.unshift({
      ...nodeOf(reader, reader.node(up)),
      isImplied: true,
      kindKnown: false,
      hasChildren: true,
    });
  if (above.length > 0) yield above;
  if (!isWhole) {
    yield [{ ...nodeOf(reader, reader.node(path)), hasChildren: false }];
    return;
  }
  for await (const chunk of reader.walk(path, true, signal)) yield chunk.map((node) => nodeOf(reader, node));
}

function nodeOf(reader: ReplicaReader, { path, stat, data, isReadable }: ReplicaNode): PastNode {
  const { kind, ttlMs } = kindIn(reader, path, stat);
  const acl = reader.acl(path);
  return {
    path,
    data: data ?? null,
    mzxid: stat.mzxid,
    acl: acl === null ? null : withoutMark(acl),
    kind,
    ttlMs,
    kindKnown: true,
    isImplied: false,
    hasChildren: stat.numChildren > 0,
    counter: sequenceCounterOf(stat),
    isHidden: !isReadable,
  };
}
