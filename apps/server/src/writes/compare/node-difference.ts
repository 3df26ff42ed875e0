import { lineName } from '@vivarium/base';
import { counterBoundsOf, isSameAcl, maskDigests } from '@vivarium/contract';
import type { SubtreeNode } from '../jobs/read-subtree.ts';

export interface NodeDifference {
  readonly what: 'equal' | 'differs' | 'uncompared';
  readonly detail: string | null;
}

interface Circumstances {
  /** Whether the value of either znode is masked. */
  readonly isHidden: boolean;
  /** Whether there are hashes, and the author may see, and so choose, only those of one side. Equality would confirm a guess. */
  readonly isHashHidden: boolean;
  readonly hasSequence: boolean;
}

/** Whether the children of two znodes may have been numbered. Otherwise, the counters only tell of deleted children. */
export function mayHaveSequence(a: readonly string[], b: readonly string[]): boolean {
  return [a, b].some((names) => names.length === 0 || names.some((name) => lineName(name) !== null));
}

/** Compares two znodes, without their children. */
export function nodeDifference(
  a: SubtreeNode,
  b: SubtreeNode,
  { isHidden, isHashHidden, hasSequence }: Circumstances,
): NodeDifference {
  const data = isDataSame(a, b, isHidden);
  const own = isHashHidden && a.acl !== undefined ? maskDigests(a.acl) : a.acl;
  const acl = own === undefined || b.acl === undefined ? null : isSameAcl(own, b.acl);
  const aspects = { data, acl, counter: !hasSequence || isCounterSame(a, b), kind: isKindSame(a, b) };
  const differing = Object.entries(aspects).flatMap(([name, isSame]) => (isSame === false ? name : []));
  if (data === false && !a.data?.length && !b.data?.length) differing.push('null');
  const hashFault = isHashHidden && acl === true ? 'HASH_HIDDEN' : null;
  if (differing.length > 0) return { what: 'differs', detail: differing.concat(hashFault ?? []).join(' ') };
  const fault = a.fault ?? b.fault ?? (data === null ? 'MASKED' : hashFault);
  return { what: fault === null ? 'equal' : 'uncompared', detail: fault };
}

/** Returns null if it is unknown. Everybody sees the size of a masked value, but its equality could confirm a guess. */
function isDataSame({ data: a }: SubtreeNode, { data: b }: SubtreeNode, isHidden: boolean): boolean | null {
  if (a === undefined || b === undefined) return null;
  if (a === null || b === null || a.length !== b.length) return a === b;
  return isHidden && a.length > 0 ? null : Buffer.compare(a, b) === 0;
}

/**
 * Ignores a difference that only follows from the number of children: those children are listed themselves. A counter
 * of ClickHouse Keeper differs only if no value within its bounds would be the same.
 */
function isCounterSame(a: SubtreeNode, b: SubtreeNode): boolean | null {
  if (!a.hasStat || !b.hasStat) return null;
  const [ofA, ofB] = [counterBoundsOf(a.stat), counterBoundsOf(b.stat)];
  const mayBeAhead = (by: number): boolean => ofA.least - ofB.most <= by && by <= ofA.most - ofB.least;
  return mayBeAhead(0) || mayBeAhead(a.stat.numChildren - b.stat.numChildren);
}

/** Without a replica, containers and TTL nodes look persistent. */
function isKindSame({ made: a }: SubtreeNode, { made: b }: SubtreeNode): boolean {
  if (a.isKnown && b.isKnown) return a.kind === b.kind && a.ttlMs === b.ttlMs;
  return (a.kind === 'ephemeral') === (b.kind === 'ephemeral');
}
