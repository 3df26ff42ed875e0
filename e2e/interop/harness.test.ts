// @module-tag ci
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Relay } from '../harness/relay.ts';
import { tallyComplaints } from './suites/ensemble-logs.ts';
import { LAG_MS, SLOW_LAG_MS } from './suites/failover/pace.ts';
import { flawsOf, wrong } from './suites/failover/reading.ts';
import type { Truth } from './suites/failover/truth.ts';

it('counts a digest mismatch unless it is about a transaction that came with a snapshot of Apache', () => {
  const syncs = 'INFO Learner - Getting a snapshot from leader 0x10';
  const synced = 'INFO FileTxnSnapLog - Snapshotting: 0x14 to snapshot.14';
  const first = 'WARN DataTree - Message:Digests are not matching. Value is Zxid. Value:15';
  const until = (zxid: number) =>
    `WARN DataTree - [5 times] Message: Digests are not matching. Value is Zxid. Last value:${zxid}`;
  const kindsIn = (...lines: string[]): number => {
    const found = new Map<string, number>();
    const leader = '[handler] INFO LearnerHandler - Sending snapshot, send zxid of db as 0x10, 1 concurrent';
    tallyComplaints([leader, lines.map((line) => `[peer] ${line}`).join('\n')], found);
    return found.size;
  };
  expect(kindsIn(syncs, first, synced, until(20))).toBe(0);
  expect(kindsIn(syncs, first, synced, until(21))).toBe(1);
  expect(kindsIn(syncs.replace('0x10', '0x11'), first, synced, until(20))).toBe(2);
  expect(kindsIn(syncs, synced, first)).toBe(1);
  expect(kindsIn(syncs, 'INFO QuorumPeer - Peer state changed: looking', first)).toBe(1);
  expect(kindsIn(first, until(20))).toBe(2);
});

it.each([LAG_MS, SLOW_LAG_MS])(
  'a lag of %i ms excuses no reading that is a minute late or early',
  (lagMs) => {
    const before: Truth = { atMs: 0, members: [], isBalanced: false };
    const after: Truth = { ...before, atMs: 600_000 };
    const isFalse = (shown: Truth, sinceChangeMs: number): boolean => {
      const flawsIf = (truth: Truth) => (truth === shown ? [] : [wrong('another leader')]);
      return flawsOf({ atMs: after.atMs + sinceChangeMs, lagMs, flawsIf }, [before, after]).length > 0;
    };
    expect([isFalse(before, 6_000), isFalse(before, 60_000), isFalse(after, -60_000)]).toEqual([
      false,
      true,
      true,
    ]);
  },
);

describe('a relay', () => {
  const REPLY = Array.from({ length: 100_000 }, (_, at) => at).join();
  const read = ({ port }: Relay): Promise<string> => text(connect(port, '127.0.0.1'));

  async function start(options = {}): Promise<{ relay: Relay; stopServer(): void }> {
    const server = createServer((socket) => socket.end(REPLY)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const relay = await Relay.before((server.address() as AddressInfo).port, options);
    const stopServer = (): void => void server.close();
    onTestFinished(() => relay.close().then(stopServer));
    return { relay, stopServer };
  }

  it.each([{}, { bytesPerSecond: 4_000_000 }])(
    'passes on whole replies, and a refusal, with %j',
    async (options) => {
      const { relay, stopServer } = await start(options);
      relay.latencyMs = 5;
      expect(await Promise.all([read(relay), read(relay)])).toEqual([REPLY, REPLY]);
      stopServer();
      expect(await read(relay)).toBe('');
    },
  );

  it('forwards a held connection only when it is opened', async () => {
    const { relay } = await start();
    relay.hold();
    const client = connect(relay.port, '127.0.0.1');
    await read((await start()).relay);
    expect(relay.connections).toBe(0);
    relay.open();
    expect(await text(client)).toBe(REPLY);
  });
});
