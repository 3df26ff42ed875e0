import { JuteError, type QuorumPacket } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { LinkId } from '../../ports/input.ts';
import { PacketStream } from './packet-stream.ts';

/** Most bytes that may wait on one link while the receiver's disk is busy. Above this the link is closed. */
const HELD_BYTES_MAX = 256 * 1024 * 1024;

/** Receiver of the packets on the quorum port. */
export interface PacketReceiver {
  /** Returns the input that the receiver accepts from this link now: packets, bytes of a snapshot, or nothing yet. */
  takes(link: LinkId): 'packets' | 'raw' | 'nothing';
  packet(link: LinkId, packet: QuorumPacket): void;
  /** Handles bytes of a snapshot. Returns the bytes after its end, or null while it is incomplete. */
  raw(bytes: Uint8Array): Uint8Array | null;
  /** Called for a malformed packet or too much data; the link has to be closed. */
  breach(link: LinkId, reason: Reason): void;
}

/** The open links of the quorum port, with bytes that are not handled yet. */
export class PacketLinks {
  private readonly streams = new Map<LinkId, PacketStream>();
  private readonly packetBytesMax: number;
  private readonly receiver: PacketReceiver;

  constructor(packetBytesMax: number, receiver: PacketReceiver) {
    this.packetBytesMax = packetBytesMax;
    this.receiver = receiver;
  }

  all(): LinkId[] {
    return [...this.streams.keys()];
  }

  open(link: LinkId): void {
    this.streams.set(link, new PacketStream(this.packetBytesMax));
  }

  close(link: LinkId): void {
    this.streams.delete(link);
  }

  clear(): void {
    this.streams.clear();
  }

  received(link: LinkId, bytes: Uint8Array): void {
    const stream = this.streams.get(link);
    if (stream === undefined) return;
    stream.push(bytes);
    this.pump(link);
    if (stream.held > HELD_BYTES_MAX && this.streams.get(link) === stream) {
      this.receiver.breach(link, { code: 'diskBacklog' });
    }
  }

  /** Passes on complete packets as long as the receiver accepts them. */
  pump(link: LinkId): void {
    const stream = this.streams.get(link);
    if (stream === undefined) return;
    try {
      while (this.streams.get(link) === stream && this.handOn(link, stream));
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.receiver.breach(link, { code: 'malformedPacket', error: error.message });
    }
  }

  /** Delivers one packet, or snapshot bytes, to the receiver. Returns false if nothing more can be delivered now. */
  private handOn(link: LinkId, stream: PacketStream): boolean {
    const takes = this.receiver.takes(link);
    if (takes === 'nothing') return false;
    if (takes === 'raw') {
      const rest = this.receiver.raw(stream.takeRaw());
      if (rest !== null) stream.unread(rest);
      return rest !== null;
    }
    const packet = stream.next();
    if (packet !== null) this.receiver.packet(link, packet);
    return packet !== null;
  }
}
