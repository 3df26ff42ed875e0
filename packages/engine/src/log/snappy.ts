import { snappyUncompressor } from 'hysnappy';
import { i32At } from './log-tail.ts';
import { SnapshotError } from './snapshot-error.ts';

/** `\x82SNAPPY\0`, then two version numbers. Source: snappy-java's SnappyCodec. */
const MAGIC = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00];
const HEADER_BYTES = 16;
const LENGTH_BYTES = 4;
const VARINT_BYTES_MAX = 5;
/**
 * Largest unpacked block that is accepted. Real blocks are far smaller: ZooKeeper uses snappy-java's default of 32 KiB.
 */
const BLOCK_BYTES_MAX = 8 * 1024 * 1024;
/** Largest possible compressed size of a block, in bytes. */
const PACKED_BYTES_MAX = 32 + BLOCK_BYTES_MAX + Math.ceil(BLOCK_BYTES_MAX / 6);

/**
 * Unpacks the output of snappy-java's SnappyOutputStream as its chunks arrive. The format is a header followed by
 * blocks, each preceded by its length. Memory is allocated for one block at a time, after the block's packed and
 * unpacked lengths are checked.
 */
export class SnappyUnpacker {
  private readonly visit: (unpacked: Uint8Array) => void;
  private readonly uncompress = snappyUncompressor();
  private rest = new Uint8Array(0);
  /** Offset in the file of the bytes that are not unpacked yet (`rest`). */
  private start = 0;
  private hasHeader = false;

  /** `visit` is called with each unpacked block, and may keep a reference to it. */
  constructor(visit: (unpacked: Uint8Array) => void) {
    this.visit = visit;
  }

  /** Adds the next bytes of the file. Throws SnapshotError. */
  push(chunk: Uint8Array): void {
    const bytes = new Uint8Array(this.rest.length + chunk.length);
    bytes.set(this.rest);
    bytes.set(chunk, this.rest.length);
    let at = 0;
    for (let next = this.readPart(bytes, at); next > at; next = this.readPart(bytes, at)) at = next;
    this.rest = bytes.subarray(at);
    this.start += at;
  }

  /** Call at the end of the file. Throws SnapshotError if the file ends inside a block. */
  finish(): void {
    if (this.hasHeader && this.rest.length === 0) return;
    throw new SnapshotError('truncated', 'the snappy stream ends inside a block', this.start);
  }

  /** Reads the header or block at `at` and returns the offset after it. Returns `at` if more bytes are needed. */
  private readPart(bytes: Uint8Array, at: number): number {
    const left = bytes.length - at;
    // Streams may be concatenated, so a header can follow a block. No valid block length starts with the magic byte.
    if (!this.hasHeader || (left > 0 && bytes[at] === MAGIC[0])) return this.readHeader(bytes, at);
    if (left < LENGTH_BYTES) return at;
    const packed = i32At(bytes, at);
    if (packed < 1 || packed > PACKED_BYTES_MAX) throw this.damage(at, `a snappy block of ${packed} bytes`);
    const from = at + LENGTH_BYTES;
    if (left < LENGTH_BYTES + packed) return at;
    const unpacked = this.unpackBlock(bytes.subarray(from, from + packed));
    if (unpacked === null) throw this.damage(at, 'a snappy block is corrupt');
    this.visit(unpacked);
    return from + packed;
  }

  /** Returns null if the block is damaged. */
  private unpackBlock(block: Uint8Array): Uint8Array | null {
    const length = unpackedLength(block);
    if (length > BLOCK_BYTES_MAX) return null;
    try {
      return this.uncompress(block, length);
    } catch {
      return null;
    }
  }

  private readHeader(bytes: Uint8Array, at: number): number {
    if (bytes.length - at < HEADER_BYTES) return at;
    if (MAGIC.some((byte, i) => bytes[at + i] !== byte)) throw this.damage(at, 'it is no snappy stream');
    this.hasHeader = true;
    return at + HEADER_BYTES;
  }

  private damage(at: number, message: string): SnapshotError {
    return new SnapshotError('malformed', message, this.start + at);
  }
}

/** Reads the varint that begins a block. Source: format_description.txt of google/snappy. */
function unpackedLength(block: Uint8Array): number {
  let length = 0;
  for (const [at, byte] of block.subarray(0, VARINT_BYTES_MAX).entries()) {
    length += (byte & 0x7f) * 2 ** (7 * at);
    if (byte < 0x80) break;
  }
  return length;
}
