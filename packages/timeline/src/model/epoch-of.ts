const TWO_32 = 4_294_967_296;

/** Returns the epoch of a zxid: its upper 32 bits. */
export function epochOf(zxid: number): number {
  return Math.floor(zxid / TWO_32);
}
