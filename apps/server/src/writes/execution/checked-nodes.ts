import type { CurrentNode } from '../plans/current-node.ts';
import type { DeleteStep } from '../plans/step.ts';

/** Memory for the znodes of one subtree, and an estimate for one znode without its value, in bytes. */
const BYTES_MAX = 64 * 1024 * 1024;
const NODE_BYTES = 512;

/** A znode as the check of its subtree has read it. A delete uses it instead of reading the znode again. */
export interface CheckedNode {
  readonly node: CurrentNode;
  /** The mark of `OtherWrites` before the read. */
  readonly mark: number;
}

/** Chooses the steps whose znodes fit into memory together. */
export function stepsToCache(steps: readonly DeleteStep[]): Set<DeleteStep> {
  const chosen = new Set<DeleteStep>();
  let bytesLeft = BYTES_MAX;
  for (const step of steps) {
    const bytes = NODE_BYTES + (step.bytes ?? Infinity);
    if (bytes > bytesLeft) continue;
    bytesLeft -= bytes;
    chosen.add(step);
  }
  return chosen;
}
