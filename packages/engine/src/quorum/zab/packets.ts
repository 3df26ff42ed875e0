import {
  ByteWriter,
  type Codec,
  PacketType,
  type QuorumPacket,
  quorumPacket,
  ZERO_ZXID,
  type Zxid,
} from '@vivarium/jute';

/** The learner protocol version of every Apache release since 3.4. */
export const PROTOCOL_VERSION = 0x10000;
/**
 * Protocol version that our learners send. It signals that they understand our `handOver` packet. Apache's leaders do
 * not distinguish it from 0x10000.
 */
export const LEARNER_VERSION = 0x10001;
/** Marker that a leader sends after the snapshot in a SNAP sync. */
export const SNAPSHOT_SIGNATURE = 'BenWasHere';

export function packet(type: number, zxid: Zxid, data: Uint8Array | null = null): QuorumPacket {
  return { type, zxid, data, authinfo: null };
}

export function encoded<T>(codec: Codec<T>, value: T): Uint8Array {
  const writer = new ByteWriter(64);
  codec.write(writer, value);
  return writer.copy();
}

export function writePacket(writer: ByteWriter, each: QuorumPacket): void {
  quorumPacket.write(writer, each);
}

export const UP_TO_DATE = packet(PacketType.upToDate, -1 as Zxid);
export const SYNC = packet(PacketType.sync, ZERO_ZXID);

/** SNAPSHOT_SIGNATURE encoded as a jute string. */
export const SNAPSHOT_END = encodedText(SNAPSHOT_SIGNATURE);

function encodedText(text: string): Uint8Array {
  const writer = new ByteWriter(16);
  writer.string(text);
  return writer.copy();
}

const NAMES = new Map<number, string>(Object.entries(PacketType).map(([name, type]) => [type, name]));

/** Returns the name of a packet type, for use in events and error messages. */
export function packetName(type: number): string {
  return NAMES.get(type) ?? `packet ${type}`;
}
