import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { ByteWriter, makeZxid, PacketType, quorumPacket, ZERO_ZXID, type Zxid } from '@vivarium/jute';

export function packetBytes(type: number, zxid: Zxid, data: Uint8Array | null = null): Uint8Array {
  const writer = new ByteWriter();
  quorumPacket.write(writer, { type, zxid, data, authinfo: null });
  return writer.copy();
}

/**
 * Mock leader of epoch 1. It admits one observer with an empty tree, and sends a transaction only when told to. With
 * `snap`, it announces a snapshot that never comes.
 */
export async function slowLeader(sync: 'diff' | 'snap' = 'diff') {
  let observer: Socket | null = null;
  const server = createServer((socket) => {
    observer = socket;
    server.close();
    socket.on('error', () => undefined);
    socket.write(packetBytes(PacketType.leaderInfo, makeZxid(1, 0), Uint8Array.of(0, 1, 0, 0)));
    socket.write(packetBytes(PacketType[sync], ZERO_ZXID));
    socket.resume();
    if (sync === 'snap') return;
    socket.write(packetBytes(PacketType.newLeader, makeZxid(1, 0)));
    socket.write(packetBytes(PacketType.upToDate, -1 as Zxid));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    host: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    inform: ({ zxid, entry }: { zxid: Zxid; entry: Uint8Array }) =>
      observer?.write(packetBytes(PacketType.inform, zxid, entry)),
    isConnected: () => observer?.destroyed === false,
  };
}
