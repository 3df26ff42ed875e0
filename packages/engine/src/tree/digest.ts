import { ByteWriter, crc32 } from '@vivarium/jute';
import type { DataTree } from './data-tree.ts';
import { type NodeId, ROOT } from './node-id.ts';

/** Digest version of Apache 3.6 to 3.9. */
export const DIGEST_VERSION = 2;
const EXCLUDED_PREFIX = '/zookeeper/';

/**
 * Returns the sum of the digests of all nodes, modulo 2^64. Walks the whole tree. Source: Apache's
 * DigestCalculator and AdHash, version 2.
 */
export function treeDigest(tree: DataTree): bigint {
  const writer = new ByteWriter();
  // Sum in a plain number, and flush it to the bigint every million nodes. Beyond about two million 32-bit digests, a
  // plain number would lose precision.
  let sum = 0n;
  let part = 0;
  let parts = 0;
  for (const node of tree.subtree(ROOT)) {
    part += nodeDigest(tree, node, writer.reset());
    if (++parts === 1_000_000) {
      sum += BigInt(part);
      part = 0;
      parts = 0;
    }
  }
  return BigInt.asIntN(64, sum + BigInt(part));
}

/** Returns the digest of a node, or 0 for the nodes under /zookeeper, which are excluded from the tree digest. */
export function nodeDigest(tree: DataTree, node: NodeId, scratch: ByteWriter): number {
  if (node !== ROOT && tree.path(node).startsWith(EXCLUDED_PREFIX)) return 0;
  const length = tree.writeDigestInput(node, scratch);
  return crc32(scratch.bytes, 0, length);
}
