import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { treeDigest } from '@vivarium/engine';
import { makeZxid, PacketType, type Zxid } from '@vivarium/jute';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { QuorumTap, TreeHistory, TreeReplica } from '../../src/index.ts';
import { Entries } from '../entries.ts';
import { packetBytes } from './slow-leader.ts';

const HOST = '127.0.0.1';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tap-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Mock leader: answers the observer's handshake, starts a sync with a packet of `type` and closes the connection. */
function cutOff(socket: Socket, type: number, zxid: Zxid): void {
  socket.on('error', () => undefined);
  socket.once('data', () => {
    socket.write(packetBytes(PacketType.leaderInfo, makeZxid(7, 0), Uint8Array.of(0, 1, 0, 0)));
    socket.once('data', () => socket.end(packetBytes(type, zxid)));
  });
}

const openHistory = (at = directory) =>
  TreeHistory.open({
    directory: at,
    hashSeed: 1,
    wallMs: Date.now,
    onFault: (reason) => expect.fail(JSON.stringify(reason)),
  });

async function tapOf(history: TreeHistory, replica: TreeReplica, type: number, zxid: Zxid) {
  const leader = createServer((socket) => cutOff(socket, type, zxid));
  await new Promise<void>((resolve) => leader.listen(0, HOST, resolve));
  const { port } = leader.address() as AddressInfo;
  const tap = new QuorumTap({
    sid: 2 ** 40,
    targets: () => [{ id: 1, host: HOST, port }],
    replica,
    history,
    hashSeed: 1,
    onEvent: () => undefined,
    onStreaming: () => undefined,
  });
  tap.start();
  const stop = async (): Promise<void> => {
    await tap.stop();
    await history.close();
    await new Promise((resolve) => leader.close(resolve));
  };
  return { tap, port, stop };
}

it('keeps the history of a tree that the leader has lost', async () => {
  const history = await openHistory();
  const replica = new TreeReplica(history.recovered);
  const { zxid, entry } = new Entries().create('/catalog', 'the only copy');
  replica.apply(zxid, entry);
  history.append(zxid, entry, replica);
  const digest = treeDigest(replica.tree);
  const { stop } = await tapOf(history, replica, PacketType.trunc, makeZxid(0, 0));
  await vi.waitFor(() => expect(replica.zxid).toBe(0), { timeout: 60_000, interval: 20 });
  await stop();
  expect(readdirSync(join(directory, 'version-2'))).toEqual([]);
  const [name = ''] = readdirSync(join(directory, 'earlier'));
  const { recovered } = await openHistory(join(directory, 'earlier', name));
  expect([recovered.lastZxid, treeDigest(recovered.tree)]).toEqual([zxid, digest]);
});

it('says that the leader closed the connection during the copy, while it waits for the next one', async () => {
  const history = await openHistory();
  const replica = new TreeReplica(history.recovered);
  const { tap, port, stop } = await tapOf(history, replica, PacketType.snap, makeZxid(7, 5));
  await vi.waitFor(
    () =>
      expect(tap.state).toMatchObject({
        name: 'waiting',
        reason: { code: 'copyCutOff', at: `${HOST}:${port}`, minutes: expect.any(Number) },
      }),
    { timeout: 60_000, interval: 20 },
  );
  await stop();
});
