const TWO_32 = 4294967296;
const LEAST_64 = -(2 ** 63);
const BEYOND_64 = 2 ** 63;
const utf8 = new TextEncoder();
/** For strings up to this length, copying ASCII in a loop is faster than calling TextEncoder. */
const SHORT_TEXT_UNITS = 36;
/** Up to this many bytes, copying in a loop is faster than creating a view and calling `set`. */
const LOOP_BYTES_MAX = 32;
const scratch = new DataView(new ArrayBuffer(8));

/**
 * Converts an integer beyond ±2^53 to a 64-bit bigint. A number rounds Java's Long.MAX_VALUE (2^63-1) up to 2^63, so
 * 2^63 is converted back to 2^63-1.
 */
function wide(value: number): bigint {
  if (!Number.isInteger(value) || value < LEAST_64 || value > BEYOND_64) {
    throw new RangeError(`${value} is not a 64-bit integer`);
  }
  return value === BEYOND_64 ? 2n ** 63n - 1n : BigInt(value);
}

/** Appends Jute values (big-endian) to a byte array that grows by doubling. */
export class ByteWriter {
  bytes: Uint8Array;
  /** Bytes written so far. The rest of `bytes` is unused capacity. */
  length = 0;

  constructor(capacity = 256) {
    this.bytes = new Uint8Array(capacity);
  }

  /** Discards the content and keeps the array. */
  reset(): this {
    this.length = 0;
    return this;
  }

  /** Returns the content as a view, valid until the next write. */
  view(): Uint8Array {
    return this.bytes.subarray(0, this.length);
  }

  /** Returns a copy of the content. */
  copy(): Uint8Array {
    return this.bytes.slice(0, this.length);
  }

  /** Ensures capacity for `count` more bytes. */
  reserve(count: number): void {
    const needed = this.length + count;
    if (needed <= this.bytes.length) return;
    let capacity = Math.max(1, this.bytes.length * 2);
    while (capacity < needed) capacity *= 2;
    const grown = new Uint8Array(capacity);
    grown.set(this.bytes.subarray(0, this.length));
    this.bytes = grown;
  }

  u8(value: number): void {
    this.reserve(1);
    this.bytes[this.length++] = value;
  }

  bool(value: boolean): void {
    this.u8(value ? 1 : 0);
  }

  i32(value: number): void {
    this.reserve(4);
    this.putI32(this.length, value);
    this.length += 4;
  }

  /**
   * Writes a number as a 64-bit integer. Values within ±2^53 are exact, and 2^63 is written as 2^63-1. Throws
   * RangeError if the value is not an integer or needs more than 64 bits.
   */
  i64(value: number): void {
    if (!Number.isSafeInteger(value)) {
      this.i64Big(wide(value));
      return;
    }
    this.reserve(8);
    const high = Math.floor(value / TWO_32);
    this.putI32(this.length, high);
    this.putI32(this.length + 4, value - high * TWO_32);
    this.length += 8;
  }

  i64Big(value: bigint): void {
    this.reserve(8);
    scratch.setBigInt64(0, value);
    this.putI32(this.length, scratch.getInt32(0));
    this.putI32(this.length + 4, scratch.getInt32(4));
    this.length += 8;
  }

  /** Writes a buffer with an i32 length prefix; null is written as length -1. */
  buffer(value: Uint8Array | null): void {
    if (value === null) {
      this.i32(-1);
      return;
    }
    this.i32(value.length);
    this.raw(value);
  }

  /** Writes bytes with no length prefix. */
  raw(value: Uint8Array): void {
    this.reserve(value.length);
    this.bytes.set(value, this.length);
    this.length += value.length;
  }

  /**
   * Writes the first `length` bytes with no length prefix. Copies short runs in a loop, to avoid allocating a subarray.
   */
  rawFirst(bytes: Uint8Array, length: number): void {
    if (length > LOOP_BYTES_MAX) {
      this.raw(bytes.subarray(0, length));
      return;
    }
    this.reserve(length);
    const into = this.bytes;
    const to = this.length;
    for (let i = 0; i < length; i++) into[to + i] = bytes[i] as number;
    this.length = to + length;
  }

  string(value: string): void {
    // UTF-8 takes at most three bytes for each UTF-16 unit.
    this.reserve(4 + value.length * 3);
    const start = this.length + 4;
    let written = value.length <= SHORT_TEXT_UNITS ? this.putAscii(start, value) : -1;
    if (written === -1) written = utf8.encodeInto(value, this.bytes.subarray(start)).written;
    this.putI32(this.length, written);
    this.length = start + written;
  }

  /**
   * Writes text that is all ASCII and returns its length. Returns -1 at the first character that is not
   * ASCII.
   */
  private putAscii(at: number, value: string): number {
    const b = this.bytes;
    for (let i = 0; i < value.length; i++) {
      const unit = value.charCodeAt(i);
      if (unit > 0x7f) return -1;
      b[at + i] = unit;
    }
    return value.length;
  }

  nullableString(value: string | null): void {
    if (value === null) this.i32(-1);
    else this.string(value);
  }

  /** Reserves an i32 whose value is not known yet; returns its offset for `putI32`. */
  skipI32(): number {
    this.reserve(4);
    this.length += 4;
    return this.length - 4;
  }

  putI32(at: number, value: number): void {
    const b = this.bytes;
    // Convert to an int32 once, rather than in each shift below. `value` can be a double of up to 2^32 when it is the
    // low half of an i64.
    const word = value | 0;
    b[at] = word >>> 24;
    b[at + 1] = word >>> 16;
    b[at + 2] = word >>> 8;
    b[at + 3] = word;
  }
}
