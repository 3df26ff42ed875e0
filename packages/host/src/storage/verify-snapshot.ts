import { adler32 } from '@vivarium/jute';
import { readUnpacked } from './read-file.ts';

/**
 * Size of the checksum record ("seal") that ends a snapshot: the Adler-32 of all earlier bytes, then the string "/".
 */
const SEAL_BYTES = 13;

/**
 * True if a snapshot's last seal (checksum) matches its content. Each seal covers everything before it, so the last one
 * covers the whole file. Does not load the snapshot.
 */
export async function isSealed(file: string): Promise<boolean> {
  let sum = 1;
  // The last `SEAL_BYTES` bytes read so far. They are not summed yet, because they may be the final checksum record.
  let end = new Uint8Array(0);
  await readUnpacked(file, (chunk) => {
    const bytes = new Uint8Array(end.length + chunk.length);
    bytes.set(end);
    bytes.set(chunk, end.length);
    const summed = Math.max(0, bytes.length - SEAL_BYTES);
    sum = adler32(bytes, 0, summed, sum);
    end = bytes.slice(summed);
  });
  if (end.length < SEAL_BYTES) return false;
  const view = new DataView(end.buffer);
  return view.getBigInt64(0) === BigInt(sum) && view.getInt32(8) === 1 && end[12] === 0x2f;
}
