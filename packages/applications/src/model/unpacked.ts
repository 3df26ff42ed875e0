import { isGzip, openGzip } from '@vivarium/values';

/** Unpacks a value if it is compressed with gzip. Returns null if it is damaged or too large. */
export function unpacked(data: Uint8Array, bytesMax: number): Uint8Array | null {
  if (!isGzip(data)) return data;
  const opened = openGzip(new Uint8Array(data), bytesMax);
  return 'cause' in opened ? null : opened.output;
}
