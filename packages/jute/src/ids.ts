import { type Codec, i64, i64Big } from './codec.ts';

/**
 * Transaction id: epoch * 2^32 + counter, as a number. Exact while the epoch is below 2^21 (two million
 * elections), which `makeZxid` asserts.
 */
export type Zxid = number & { readonly zxid: unique symbol };
/** Session id. A bigint because all 64 bits are used (the server id is in the top byte). */
export type SessionId = bigint & { readonly sessionId: unique symbol };

const TWO_32 = 4294967296;
const EPOCH_LIMIT = 2 ** 21;

export const zxid = i64 as Codec<Zxid>;
export const sessionId = i64Big as Codec<SessionId>;

export const NO_SESSION = 0n as SessionId;
export const NO_ZXID = -1 as Zxid;
export const ZERO_ZXID = 0 as Zxid;

export function makeZxid(epoch: number, counter: number): Zxid {
  if (epoch >= EPOCH_LIMIT) throw new RangeError(`epoch ${epoch} is beyond the limit of ${EPOCH_LIMIT}`);
  return (epoch * TWO_32 + counter) as Zxid;
}

/** True if `makeZxid` accepts this epoch and the next one. */
export function isEpoch(epoch: number): boolean {
  return Number.isInteger(epoch) && epoch >= 0 && epoch < EPOCH_LIMIT - 1;
}

export function epochOf(id: Zxid): number {
  return Math.floor(id / TWO_32);
}

export function counterOf(id: Zxid): number {
  return id - Math.floor(id / TWO_32) * TWO_32;
}

/** Formats an id as Apache does: 0x and the lower-case hex of the 64-bit two's complement. */
export function hex64(value: number | bigint): string {
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0)
    return `0x${value.toString(16)}`;
  return `0x${BigInt.asUintN(64, BigInt(value)).toString(16)}`;
}
