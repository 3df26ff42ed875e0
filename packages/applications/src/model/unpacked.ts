import { isGzip, isZlib, openGzip, openZlib } from '@vivarium/values';
import { jsonIn, type ZnodeJson } from './reading.ts';
import type { ReadMiss, SampledNode } from './tree-sample.ts';

const JSON_BYTES_MAX = 64 * 1_024 ** 2;

/** Unpacks a value if it is compressed with gzip or zlib. Returns null if it is damaged or too large. */
export function unpacked(data: Uint8Array, bytesMax: number): Uint8Array | null {
  if (!isGzip(data) && !isZlib(data)) return data;
  const opened = (isGzip(data) ? openGzip : openZlib)(new Uint8Array(data), bytesMax);
  return 'cause' in opened ? null : opened.output;
}

/** Like `jsonIn`, for a value that may be compressed. */
export function packedJsonIn(node: SampledNode | ReadMiss): ZnodeJson | null {
  if (typeof node === 'string' || node.data === null) return null;
  return jsonIn({ ...node, data: unpacked(node.data, JSON_BYTES_MAX) });
}
