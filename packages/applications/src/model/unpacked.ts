import { isGzip, openGzip } from '@vivarium/values';

const UNPACKED_MAX = 64 * 1_024 * 1_024;

/** Unpacks a value if it is compressed. Returns null if it is damaged or too large. */
export function unpacked(data: Uint8Array): Uint8Array | null {
  if (!isGzip(data)) return data;
  const opened = openGzip(new Uint8Array(data), UNPACKED_MAX);
  return 'cause' in opened ? null : opened.output;
}
