import {
  type Codec,
  counterOf,
  createRequest,
  ErrorCode,
  OpCode,
  pathRecord,
  reconfigRequest,
  setDataRequest,
  type Zxid,
} from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { Outbox } from '../../src/ports/outbox.ts';
import type { StepContext } from '../../src/ports/step-context.ts';
import { LEARNER_VERSION } from '../../src/quorum/zab/packets.ts';
import { SharedClient } from '../fuzz/quorum-client.ts';
import { QuorumNet, type Seat } from '../fuzz/quorum-net.ts';
import { Led } from './led.ts';

const ACL = [{ perms: 31, scheme: 'world', id: 'anyone' }];
/** Longest pause in writes that a leader hand-over may cause. */
const GAP_MAX_MS = 50;
const NO_BODY: Codec<null> = { name: 'no body', minBytes: 0, read: () => null, write: () => undefined };
const ANY = { joiningServers: null, leavingServers: null, newMembers: 'nextLeader=any', curConfigId: -1 };

/** Creates three members that are in sync, one client for each member, and the znode `/a`. Server 3 is the leader. */
function ensemble() {
  const net = new QuorumNet([1, 2, 3], 3);
  const isReady = () => [...net.seats.values()].every(({ member }) => member.quorumView().serving);
  expect(net.runUntil(isReady, 10_000)).toBe(true);
  const clients = [...net.seats.values()].map((seat) => new SharedClient(net, seat));
  clients[0]?.ask(OpCode.create, createRequest, { path: '/a', data: null, acl: ACL, flags: 0 });
  const old = net.leader() as Seat;
  expect(old.sid).toBe(3);
  return { net, clients, isReady, old };
}

const write = (client: SharedClient): number =>
  client.post(OpCode.setData, setDataRequest, { path: '/a', data: null, version: -1 });

describe('a hand-over among three members', () => {
  it.each([1, 2])('HO1 makes the voter %i the leader that was named', (to) => {
    const { net, isReady, old } = ensemble();
    const before = net.nowMs;
    net.step(old, { type: 'handOverWanted', to });
    expect(net.runUntil(() => isReady() && net.leader()?.sid === to, 10_000)).toBe(true);
    // This is simulated time; links and disks have no latency.
    expect(net.nowMs - before).toBeLessThan(GAP_MAX_MS);
  });

  it('HO2 keeps all clients connected, and carries out each of their writes once', () => {
    const { net, clients, isReady, old } = ensemble();
    net.step(old, { type: 'handOverWanted', to: 1 });
    expect(isReady()).toBe(false);
    const sent = clients.map((client) => [
      write(client),
      client.post(OpCode.sync, pathRecord, { path: '/a' }),
      write(client),
    ]);
    const late = new SharedClient(net, net.seat(2), 2, { isAnswered: false });
    expect(net.runUntil(isReady, 10_000)).toBe(true);
    expect(clients.map((client) => client.replies())).toEqual(
      sent.map((xids) => xids.map((xid) => [xid, ErrorCode.ok])),
    );
    late.accept();
    const { version } = late.stat('/a');
    expect(version).toBe(2 * clients.length);
  });

  describe('with a client that hangs up while its request waits', () => {
    /** Makes the old leader lead again, lets all sessions expire, and returns a new client. */
    function afterTimeout({ net, isReady, old }: ReturnType<typeof ensemble>): SharedClient {
      expect(net.runUntil(isReady, 10_000)).toBe(true);
      net.step(net.seat(1), { type: 'handOverWanted', to: old.sid });
      net.run(50_000);
      expect(net.leader()).toBe(old);
      old.outbox.clientOrders.length = 0;
      return new SharedClient(net, old, 3);
    }

    it('HO2 expires a session whose closeSession was never proposed', () => {
      const members = ensemble();
      const client = members.clients.at(-1) as SharedClient;
      client.ask(OpCode.create, createRequest, { path: '/a/lock', data: null, acl: ACL, flags: 1 });
      members.net.step(members.old, { type: 'handOverWanted', to: 1 });
      client.post(OpCode.closeSession, NO_BODY, null);
      client.hangUp();
      expect(afterTimeout(members).stat('/a').numChildren).toBe(0);
    });

    it('HO2 does not expire a session whose createSession was never proposed', () => {
      const members = ensemble();
      const { net, clients, old } = members;
      net.step(old, { type: 'handOverWanted', to: 1 });
      new SharedClient(net, old, 2, { isAnswered: false }).hangUp();
      const last = afterTimeout(members);
      write(last);
      last.replies();
      // The last epoch has the expiries, the last session and its write.
      expect(counterOf(last.stat('/a').mzxid as Zxid)).toBe(clients.length + 2);
    });
  });

  it('HO5 is refused to clients that may not change the members', () => {
    const { clients } = ensemble();
    const [client] = clients as [SharedClient];
    const xid = client.post(OpCode.reconfig, reconfigRequest, ANY);
    expect(client.replies()).toEqual([[xid, ErrorCode.noAuth]]);
  });
});

describe('a leader that hands over', () => {
  const turn = (monotonicMs: number): StepContext => ({
    at: { monotonicMs, wallMs: 0 },
    outbox: new Outbox(),
  });

  it('HO1 names its successor after the last commit, and proposes nothing in between', () => {
    const led = new Led(0 as Zxid, 'learners', LEARNER_VERSION);
    led.ask(2, OpCode.setData, 1);
    expect(led.leader.handOver.begin(null, turn(0))).toBe(ErrorCode.ok);
    led.said.length = 0;
    led.pong(2);
    led.ask(3, OpCode.setData, 2);
    expect(led.said).toEqual(['clients wait']);
    led.ack(2, 1);
    led.flushed(1);
    expect(led.said.slice(1)).toEqual(['commit 1', 'the next leader is named', '2 leads']);
    expect(led.applied.at(-1)).toBe(1);
  });

  it('HO3 continues with the requests that waited if its successor is gone', () => {
    const led = new Led(0 as Zxid, 'learners', LEARNER_VERSION);
    led.ask(3, OpCode.setData, 1);
    led.leader.handOver.begin(2, turn(0));
    led.pong(2);
    led.ask(3, OpCode.setData, 2);
    led.lose(2);
    led.leader.tick(turn(1));
    led.ack(3, 1);
    led.ack(3, 2);
    led.flushed(2);
    expect(led.said).toEqual(['clients wait', 'clients continue']);
    expect(led.applied.at(-1)).toBe(2);
  });

  it('HO4 never names an Apache member, but votes for the one with the highest id', () => {
    const led = new Led();
    expect(led.leader.handOver.begin(2, turn(0))).toBe(ErrorCode.newConfigNoQuorum);
    expect(led.leader.handOver.begin(null, turn(0))).toBe(ErrorCode.ok);
    led.pong(3);
    expect(led.said).toEqual(['clients wait', '3 is to be elected']);
  });
});
