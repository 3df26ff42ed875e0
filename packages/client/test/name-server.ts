import { createSocket } from 'node:dgram';
import dns from 'node:dns';
import { onTestFinished } from 'vitest';

const HEADER_BYTES = 12;
const SRV = 33;
const words = (...all: number[]): Buffer => Buffer.from(all.flatMap((each) => [each >> 8, each & 0xff]));

/** Makes this process ask a name server on loopback, whose SRV records name these ports of localhost (RFC 1035, 2782). */
export async function serveSrvRecords(ports: () => readonly number[]): Promise<void> {
  const socket = createSocket('udp4', (query, from) => {
    const question = query.subarray(HEADER_BYTES, query.indexOf(0, HEADER_BYTES) + 5);
    const records = ports().map((port) => {
      const data = Buffer.concat([words(0, 0, port), Buffer.from('\x09localhost\0')]);
      return Buffer.concat([words(0xc000 + HEADER_BYTES, SRV, 1, 0, 0, data.length), data]);
    });
    const header = words(query.readUInt16BE(), records.length > 0 ? 0x8180 : 0x8183, 1, records.length, 0, 0);
    socket.send(Buffer.concat([header, question, ...records]), from.port, from.address);
  });
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve));
  const before = dns.getServers();
  dns.setServers([`127.0.0.1:${socket.address().port}`]);
  onTestFinished(() => {
    dns.setServers(before);
    socket.close();
  });
}
