import { lineName } from '@vivarium/base';
import { counterBoundsOf, isSameAcl, maskDigests } from '@vivarium/contract';
import type { SubtreeNode } from '../jobs/read-subtree.ts';

export interface NodeDifference {
  readonly what: 'equal' | 'differs' | 'uncompared';
  readonly detail: string | null;
}

interface Circumstances {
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
  { isHashHidden, hasSequence }: Circumstances,
): NodeDifference {
  const data = isDataSame(a, b);
  const own = a.acl.entries && (isHashHidden ? maskDigests(a.acl.entries) : a.acl.entries);
  const acl = own && b.acl.entries && isSameAcl(own, b.acl.entries);
  const aspects = { data, acl, counter: !hasSequence || isCounterSame(a, b), kind: isKindSame(a, b) };
  const differing = Object.entries(aspects).flatMap(([name, isSame]) => (isSame === false ? name : []));
  if (data === false && a.stat.dataLength + b.stat.dataLength === 0) differing.push('null');
  const hashFault = isHashHidden && acl === true ? 'HASH_HIDDEN' : null;
  if (differing.length > 0) return { what: 'differs', detail: differing.concat(hashFault ?? []).join(' ') };
  const fault = a.fault ?? b.fault ?? (data === null ? 'MASKED' : hashFault);
  return { what: fault === null ? 'equal' : 'uncompared', detail: fault };
}

/** Returns null if it is unknown. Everybody sees the size of a masked value, but its equality could confirm a guess. */
function isDataSame({ value: a, stat }: SubtreeNode, { value: b, stat: other }: SubtreeNode): boolean | null {
  if (!('isNull' in a && 'isNull' in b)) return null;
  if (a.isNull || b.isNull) return a.isNull && b.isNull;
  if (a.is === 'known' && b.is === 'known' && a.data && b.data) return Buffer.compare(a.data, b.data) === 0;
  if (stat.dataLength !== other.dataLength) return false;
  return stat.dataLength === 0 ? true : null;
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
