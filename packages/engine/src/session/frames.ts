/** Size of a frame's length prefix. */
export const LENGTH_BYTES = 4;
/** Initial size of the buffer for a partly received frame. The buffer grows as more bytes arrive. */
const FIRST_BYTES = 1024;

const NOTHING = new Uint8Array(0);

/** Buffers a partly received frame. */
export class FrameBuffer {
  bytes: Uint8Array = NOTHING;
  length = 0;

  append(from: Uint8Array, start: number, end: number): void {
    const needed = this.length + end - start;
    if (needed > this.bytes.length) {
      // Grow as data arrives, not to the announced frame length: a four-byte prefix must not allocate a megabyte.
      const grown = new Uint8Array(Math.max(needed, this.bytes.length * 2, FIRST_BYTES));
      grown.set(this.bytes.subarray(0, this.length));
      this.bytes = grown;
    }
    this.bytes.set(from.subarray(start, end), this.length);
    this.length = needed;
  }

  /** Returns the buffered bytes and empties this buffer. The caller may keep the array, because it is not reused. */
  take(): Uint8Array {
    const taken = this.bytes.subarray(0, this.length);
    this.clear();
    return taken;
  }

  clear(): void {
    this.length = 0;
    this.bytes = NOTHING;
  }
}

export function readLength(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at] as number) << 24) |
    ((bytes[at + 1] as number) << 16) |
    ((bytes[at + 2] as number) << 8) |
    (bytes[at + 3] as number)
  );
}
