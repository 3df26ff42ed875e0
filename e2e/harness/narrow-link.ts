import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

const TICK_MS = 20;
/** Connections take turns in pieces of this size, as packets do. */
const PACKET_BYTES = 1_400;

/** A relay in front of a loopback port. What the server sends on all its connections shares one rate. */
export interface NarrowLink {
  readonly port: number;
  readonly address: string;
  close(): Promise<void>;
}

/** Starts a link that reads no faster than it delivers, so that the rest waits in the server, as with a slow tunnel. */
export async function startNarrowLink(serverPort: number, bytesPerSecond: number): Promise<NarrowLink> {
  /** The server's socket of each client, in the order of their next turns. */
  const pairs = new Map<Socket, Socket>();
  let credit = 0;
  let creditedAtMs = performance.now();
  const deliver = (): void => {
    const nowMs = performance.now();
    credit = Math.min(credit + (bytesPerSecond * (nowMs - creditedAtMs)) / 1_000, bytesPerSecond / 4);
    creditedAtMs = nowMs;
    for (const [client, server] of pairs) {
      if (credit <= 0) return;
      if (client.writableNeedDrain) continue;
      const packet: Buffer | null = server.read(Math.min(PACKET_BYTES, server.readableLength));
      if (packet === null) continue;
      credit -= packet.length;
      client.write(packet);
      pairs.delete(client);
      pairs.set(client, server);
    }
  };
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port: serverPort, noDelay: true });
    pairs.set(client, server);
    client.pipe(server);
    server.on('end', () => client.end());
    server.on('error', () => client.destroy());
    client.on('error', () => client.destroy());
    client.on('close', () => {
      pairs.delete(client);
      server.destroy();
    });
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const timer = setInterval(deliver, TICK_MS);
  const { port } = listener.address() as AddressInfo;
  return {
    port,
    address: `127.0.0.1:${port}`,
    async close() {
      clearInterval(timer);
      for (const client of pairs.keys()) client.destroy();
      await new Promise((resolve) => listener.close(resolve));
    },
  };
}
