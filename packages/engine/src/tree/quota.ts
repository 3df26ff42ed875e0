import type { DataTree } from './data-tree.ts';
import { NO_NODE, type NodeId } from './node-id.ts';

// Quotas on subtrees. Source: Apache's Quotas, StatsTrack and ZooKeeperServer.checkQuota.

export const QUOTA_PATH = '/zookeeper/quota';
const BELOW_QUOTA = `${QUOTA_PATH}/`;
const LIMITS_NAME = 'zookeeper_limits';
const STATS_NAME = 'zookeeper_stats';
const COUNT = 'count';
const BYTES = 'bytes';
const COUNT_HARD_LIMIT = 'countHardLimit';
const BYTE_HARD_LIMIT = 'byteHardLimit';
const NO_LIMIT = -1;
const utf8 = new TextEncoder();
const utf8Text = new TextDecoder('utf-8');

/** Parsed data of a `zookeeper_limits` or `zookeeper_stats` znode. -1 means "no limit". */
export interface QuotaText {
  count: number;
  bytes: number;
  /** All fields other than `count` and `bytes`, such as the hard limits. */
  readonly more: Map<string, number>;
}

/**
 * Parses `count=N,bytes=N=;byteHardLimit=N;…`. ZooKeeper does not validate a quota when it is written, so a value may
 * not be a number. Such a value means "no limit".
 */
export function parseQuota(text: string): QuotaText {
  const quota: QuotaText = { count: NO_LIMIT, bytes: NO_LIMIT, more: new Map() };
  for (const pair of text.split(/[,;]+/)) {
    const [name, digits] = pair.split('=');
    if (name === undefined || name === '' || digits === undefined) continue;
    const value = /^[+-]?\d+$/.test(digits) ? Number(digits) : NO_LIMIT;
    if (name === COUNT) quota.count = value;
    else if (name === BYTES) quota.bytes = value;
    else quota.more.set(name, value);
  }
  return quota;
}

/**
 * Formats a quota. Like Apache, writes "=" before the first hard limit, so that the parser of ZooKeeper 3.4 ignores the
 * hard limits.
 */
export function formatQuota(quota: QuotaText): string {
  let text = `${COUNT}=${quota.count},${BYTES}=${quota.bytes}`;
  if (quota.more.size > 0) text += '=';
  for (const name of [...quota.more.keys()].sort()) text += `;${name}=${quota.more.get(name)}`;
  return text;
}

function limitsPath(prefix: string): string {
  return `${QUOTA_PATH}${prefix}/${LIMITS_NAME}`;
}

export function statsPath(prefix: string): string {
  return `${QUOTA_PATH}${prefix}/${STATS_NAME}`;
}

/**
 * If `path` is a `zookeeper_limits` or `zookeeper_stats` znode below /zookeeper/quota, returns which of the two it is
 * and the subtree that it applies to (`prefix`). Otherwise returns null.
 */
export function quotaNode(path: string): { kind: 'limits' | 'stats'; prefix: string } | null {
  if (!path.startsWith(BELOW_QUOTA)) return null;
  const slash = path.lastIndexOf('/');
  // ZooKeeper ignores a quota on the root.
  if (slash === QUOTA_PATH.length) return null;
  const name = path.slice(slash + 1);
  const prefix = path.slice(QUOTA_PATH.length, slash);
  if (name === LIMITS_NAME) return { kind: 'limits', prefix };
  return name === STATS_NAME ? { kind: 'stats', prefix } : null;
}

/** The subtrees that have a quota. */
export class QuotaIndex {
  private readonly prefixes = new Set<string>();

  get isEmpty(): boolean {
    return this.prefixes.size === 0;
  }

  add(prefix: string): void {
    this.prefixes.add(prefix);
  }

  remove(prefix: string): void {
    this.prefixes.delete(prefix);
  }

  /** Returns the nearest path at or above `path` that has a quota; null if there is none. */
  deepest(path: string): string | null {
    if (this.prefixes.size === 0) return null;
    for (let at = path; at.length > 1; at = at.slice(0, at.lastIndexOf('/'))) {
      if (this.prefixes.has(at)) return at;
    }
    return null;
  }
}

/** Returns the data of a `zookeeper_stats` znode after adding the differences in bytes and node count. */
export function movedStats(data: Uint8Array | null, bytesDiff: number, countDiff: number): Uint8Array {
  const quota = readQuota(data);
  quota.count += countDiff;
  quota.bytes += bytesDiff;
  return utf8.encode(formatQuota(quota));
}

/** Counts the nodes and bytes of a subtree, including `top`, and returns the data for its `zookeeper_stats` znode. */
export function countedStats(tree: DataTree, top: NodeId): Uint8Array {
  let count = 0;
  let bytes = 0;
  if (top !== NO_NODE) {
    for (const node of tree.subtree(top)) {
      count++;
      bytes += tree.dataLength(node);
    }
  }
  return utf8.encode(formatQuota({ count, bytes, more: new Map() }));
}

export interface QuotaViolation {
  /** The subtree with the quota. */
  readonly prefix: string;
  readonly of: 'count' | 'bytes';
  /** The node count or byte total that the subtree would have after the write. */
  readonly value: number;
  readonly limit: number;
}

/**
 * Returns the hard limit that a change below `path` would exceed, or null if the change is allowed. Soft limits never
 * reject a write. If quotas are nested, only the one nearest to `path` applies.
 *
 * For a create, `bytesDiff` is the data size and `countDiff` is 1. For a setData, `bytesDiff` is the change in size and
 * `countDiff` is 0. With `effectiveLimits` as `limitsOf`, soft limits count too.
 */
export function quotaViolation(
  tree: DataTree,
  path: string,
  bytesDiff: number,
  countDiff: number,
  limitsOf = hardLimits,
): QuotaViolation | null {
  const prefix = tree.deepestQuota(path);
  if (prefix === null) return null;
  const limitsNode = tree.find(limitsPath(prefix));
  if (limitsNode === NO_NODE) return null;
  const { count: countLimit, bytes: bytesLimit } = limitsOf(readQuota(tree.data(limitsNode)));
  const checksCount = countDiff !== 0 && countLimit > NO_LIMIT;
  const checksBytes = bytesDiff !== 0 && bytesLimit > NO_LIMIT;
  if (!checksCount && !checksBytes) return null;
  const statsNode = tree.find(statsPath(prefix));
  if (statsNode === NO_NODE) return null;
  const stats = readQuota(tree.data(statsNode));
  const count = stats.count + countDiff;
  if (checksCount && count > countLimit) return { prefix, of: 'count', value: count, limit: countLimit };
  const bytes = stats.bytes + bytesDiff;
  if (checksBytes && bytes > bytesLimit) return { prefix, of: 'bytes', value: bytes, limit: bytesLimit };
  return null;
}

function hardLimits({ more }: QuotaText): { count: number; bytes: number } {
  return { count: more.get(COUNT_HARD_LIMIT) ?? NO_LIMIT, bytes: more.get(BYTE_HARD_LIMIT) ?? NO_LIMIT };
}

/** Returns the hard limits, and the soft limit where there is no hard one. */
export function effectiveLimits({ count, bytes, more }: QuotaText): { count: number; bytes: number } {
  const hardOr = (name: string, soft: number): number => {
    const hard = more.get(name) ?? NO_LIMIT;
    return hard > NO_LIMIT ? hard : soft;
  };
  return { count: hardOr(COUNT_HARD_LIMIT, count), bytes: hardOr(BYTE_HARD_LIMIT, bytes) };
}

export function readQuota(data: Uint8Array | null): QuotaText {
  return parseQuota(data === null ? '' : utf8Text.decode(data));
}
