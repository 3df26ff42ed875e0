import { hbaseHeaderBytes, protobufBytes, readProtobuf, utf8 } from '@vivarium/values';
import type { ReadMiss, SampledNode } from '../../model/tree-sample.ts';

/** Returns the protobuf message behind the header of RecoverableZooKeeper.java; undefined if there is none. */
export function messageIn(node: SampledNode | ReadMiss): Uint8Array | undefined {
  if (typeof node === 'string' || node.data === null) return undefined;
  const start = hbaseHeaderBytes(node.data);
  return start === 0 ? undefined : node.data.subarray(start);
}

export function numberIn(message: Uint8Array | undefined, number: number): bigint | undefined {
  const field = message && readProtobuf(message)?.findLast((each) => each.number === number);
  return field?.wire === 'varint' ? field.value : undefined;
}

/** Returns the ServerName in field 1 of a message, written as HBase names znodes: `HOST,PORT,START_TIME`. */
export function serverIn(message: Uint8Array | undefined): string | null {
  const server = protobufBytes(message, 1);
  const bytes = protobufBytes(server, 1);
  const host = bytes && utf8.decode(bytes);
  if (host == null || !/^[\w.:-]+$/.test(host)) return null;
  return [host, numberIn(server, 2), numberIn(server, 3)].filter((each) => each !== undefined).join(',');
}

/** Returns `HOST:PORT` of a server's name. Unlike the whole name, it stays the same after a restart. */
export const addressOf = (server: string): string => server.split(',', 2).join(':');

/** Returns the release that a region server runs, from its RegionServerInfo (HBase.proto). */
export function versionIn(node: SampledNode | ReadMiss): string | null {
  const bytes = protobufBytes(protobufBytes(messageIn(node), 2), 1);
  return (bytes && utf8.decode(bytes)) ?? null;
}
