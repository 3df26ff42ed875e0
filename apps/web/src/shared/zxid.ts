import type { StatView } from '@vivarium/contract';

/** Returns the epoch (the high 32 bits) of a zxid that is given as a hex string. */
export function epochOfHex(zxid: string): number {
  return Number(BigInt(zxid) >> 32n);
}

export function counterOfHex(zxid: string): number {
  return Number(BigInt(zxid) & 0xffff_ffffn);
}

/** Whether `stat` describes a later state of a path than `other` does. */
export function isNewerStat(stat: StatView, other: StatView): boolean {
  if (stat.czxid !== other.czxid) return BigInt(stat.czxid) > BigInt(other.czxid);
  return stat.version > other.version || stat.cversion > other.cversion || stat.aversion > other.aversion;
}

/** Returns the zxid just before this one. Reading the tree there gives the state before the transaction. */
export function zxidBefore(zxid: string): string {
  return `0x${(BigInt(zxid) - 1n).toString(16)}`;
}
