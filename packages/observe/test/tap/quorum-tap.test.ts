// @module-tag may-repeat: depends on the timeouts of the tap
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ByteWriter, makeZxid, PacketType, quorumPacket, type Zxid } from '@vivarium/jute';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { QuorumTap, TreeHistory, TreeReplica } from '../../src/index.ts';

const HOST = '127.0.0.1';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tap-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

function packetBytes(type: number, zxid: Zxid, data: Uint8Array | null = null): Uint8Array {
  const writer = new ByteWriter();
  quorumPacket.write(writer, { type, zxid, data, authinfo: null });
  return writer.copy();
}

/** Mock leader: answers the observer's handshake, starts a full sync (SNAP) and then closes the connection. */
function cutOff(socket: Socket): void {
  socket.on('error', () => undefined);
  socket.once('data', () => {
    socket.write(packetBytes(PacketType.leaderInfo, makeZxid(7, 0), Uint8Array.of(0, 1, 0, 0)));
    socket.once('data', () => socket.end(packetBytes(PacketType.snap, makeZxid(7, 5))));
  });
}

it('says that the leader closed the connection during the copy, while it waits for the next one', async () => {
  const leader = createServer(cutOff);
  await new Promise<void>((resolve) => leader.listen(0, HOST, resolve));
  const { port } = leader.address() as AddressInfo;
  const onFault = (cause: string) => expect.fail(cause);
  const history = await TreeHistory.open({ directory, hashSeed: 1, wallMs: Date.now, onFault });
  const tap = new QuorumTap({
    sid: 2 ** 40,
    targets: () => [{ id: 1, host: HOST, port }],
    replica: new TreeReplica(history.recovered),
    history,
    hashSeed: 1,
    onEvent: () => undefined,
    onStreaming: () => undefined,
  });
  tap.start();
  await vi.waitFor(
    () =>
      expect(tap.state).toMatchObject({
        name: 'waiting',
        reason: { code: 'copyCutOff', at: `${HOST}:${port}`, minutes: expect.any(Number) },
      }),
    { timeout: 60_000, interval: 20 },
  );
  await tap.stop();
  await history.close();
  await new Promise((resolve) => leader.close(resolve));
}, 90_000);
