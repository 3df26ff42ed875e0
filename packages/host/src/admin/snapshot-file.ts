import type { FileHandle } from 'node:fs/promises';
import { adler32, ByteWriter, type Zxid } from '@vivarium/jute';

const CHUNK_BYTES = 256 * 1024;
const DIGEST_VERSION = 2;
/** Size of the trailer that `snapshotBytes` appends: two checksums of 13 bytes, a 20-byte digest and the zxid. */
const TAIL_BYTES = 2 * 13 + 20 + 8;

/** Returns the size of what `snapshotBytes` yields. */
export function sentSize(fileBytes: number): number {
  return fileBytes + TAIL_BYTES;
}

/**
 * Yields the bytes of a snapshot file, then a trailer from which Apache's `restore` reads the zxid. The trailer holds
 * an empty digest and the last zxid, each followed by a checksum ("seal"). Our files on disk have no such trailer:
 * their zxid is in the file name.
 */
export async function* snapshotBytes(file: FileHandle, zxid: Zxid): AsyncGenerator<Uint8Array> {
  let sum = 1;
  for (;;) {
    const { bytesRead, buffer } = await file.read(Buffer.allocUnsafe(CHUNK_BYTES), 0, CHUNK_BYTES);
    if (bytesRead === 0) break;
    sum = adler32(buffer, 0, bytesRead, sum);
    yield buffer.subarray(0, bytesRead);
  }
  const tail = new ByteWriter(TAIL_BYTES);
  let summed = 0;
  const seal = (): void => {
    sum = adler32(tail.bytes, summed, tail.length, sum);
    summed = tail.length;
    tail.i64(sum);
    tail.string('/');
  };
  tail.i64(0);
  tail.i32(DIGEST_VERSION);
  tail.i64(0);
  seal();
  tail.i64(zxid);
  seal();
  yield tail.copy();
}
