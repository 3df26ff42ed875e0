import { type ClientState, ZooKeeperError } from '@vivarium/client';
import { ErrorCode } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { type LinkedMember, MemberLinks } from '../src/index.ts';
import { ManualClock } from './manual-clock.ts';

const MEMBER: LinkedMember = { id: 3, host: 'zk3', port: 2181 };
const SERVER = { host: 'zk3', port: 2181 };

/** A fake client with a session on one member. The test controls its state and its replies. */
class FakeClient {
  lastZxid = 0;
  isClosed = false;
  private listener: (state: ClientState) => void = () => undefined;
  readonly reads: { answer(): void; fail(code: number): void }[] = [];

  subscribe(listener: (state: ClientState) => void): () => void {
    this.listener = listener;
    return () => undefined;
  }

  connect(): Promise<void> {
    return new Promise(() => undefined);
  }

  exists(): Promise<null> {
    return new Promise((resolve, reject) => {
      this.reads.push({ answer: () => resolve(null), fail: (code) => reject(new ZooKeeperError(code)) });
    });
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }

  become(name: 'connected' | 'disconnected' | 'expired'): void {
    const facts = { sessionId: '0x7', timeoutMs: 30_000, server: SERVER, reattached: false };
    if (name === 'connected') this.listener({ name, ...facts });
    else this.listener(name === 'disconnected' ? { name, cause: 'closed' } : { name });
  }
}

function rig() {
  const clock = new ManualClock();
  const clients: FakeClient[] = [];
  const told: string[] = [];
  const links = new MemberLinks({
    clock,
    open() {
      const client = new FakeClient();
      clients.push(client);
      return client;
    },
    onAnswer: (id, zxid) => zxid !== null && told.push(`${id} has ${zxid}`),
    onSilent: (id, { sinceAtMs, resolutionMs }) =>
      told.push(`${id} silent since ${sinceAtMs} ± ${resolutionMs}`),
  });
  links.led(MEMBER.id);
  links.serves(MEMBER);
  const [client] = clients as [FakeClient];
  /** Advances the time and answers each read at once. */
  const answering = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 100) {
      clock.pass(100);
      for (const read of client.reads.splice(0)) read.answer();
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  return { clock, clients, told, links, client, answering };
}

it('reads the newest transaction of a member with a single session', async () => {
  const { client, clients, told, links, answering } = rig();
  client.become('connected');
  expect(links.sessions).toEqual(['0x7']);
  client.lastZxid = 9;
  await answering(2_000);
  links.serves(MEMBER);
  expect(clients).toHaveLength(1);
  expect(told).toEqual(['3 has 9', '3 has 9']);
});

it('reports a closed connection at once, with the earliest time at which the member may have stopped', async () => {
  const { client, clock, told, answering } = rig();
  client.become('connected');
  await answering(500);
  clock.pass(60);
  client.become('disconnected');
  expect(told).toEqual(['3 silent since 530 ± 30']);
});

it('dates a stopped member between its last answer and the first unanswered read', async () => {
  const { client, clock, told, answering } = rig();
  client.become('connected');
  await answering(500);
  clock.pass(1_300);
  expect(told).toEqual(['3 silent since 550 ± 50']);
  client.become('disconnected');
  expect(told).toHaveLength(1);
});

it('counts a refused read as an answer', async () => {
  const { client, clock, told } = rig();
  client.become('connected');
  for (let turn = 0; turn < 20; turn += 1) {
    clock.pass(100);
    for (const read of client.reads.splice(0)) read.fail(ErrorCode.noAuth);
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(told).toEqual(['3 has 0', '3 has 0']);
});

it('waits before the next session with a member that closes each one at its first read', () => {
  const { clients, clock, links } = rig();
  const triedAtMs: number[] = [];
  for (let turn = 0; turn < 200; turn += 1) {
    const client = clients.at(-1) as FakeClient;
    if (!client.isClosed) {
      triedAtMs.push(clock.nowMs());
      client.become('connected');
      clock.pass(100);
      client.become('disconnected');
    }
    clock.pass(1_000);
    links.serves(MEMBER);
  }
  const pauses = triedAtMs.slice(1).map((atMs, at) => atMs - (triedAtMs[at] ?? 0));
  expect(pauses.map((ms) => Math.floor(ms / 10_000))).toEqual([1, 2, 4, 8]);
});

it('opens a new session if the server does not continue the old one', async () => {
  const { client, clients, links, answering } = rig();
  client.become('connected');
  await answering(300);
  client.become('disconnected');
  client.become('expired');
  expect(client.isClosed).toBe(true);
  links.serves(MEMBER);
  expect(clients).toHaveLength(2);
});

it('keeps a session when its member gets another id, and closes those of members that left', () => {
  const { client, clients, links } = rig();
  client.become('connected');
  links.relist([{ ...MEMBER, id: 7 }]);
  links.serves({ ...MEMBER, id: 7 });
  expect([clients.length, client.isClosed]).toEqual([1, false]);
  links.relist([]);
  expect(client.isClosed).toBe(true);
  expect(links.sessions).toEqual([]);
});

it.each([
  [100, 1],
  [16_000, 2],
  [19_900, 2],
])('replaces a session that it gives up only if the member has just served (at %i ms)', async (ms, count) => {
  const { client, clients, clock, links, answering } = rig();
  client.become('connected');
  await answering(300);
  client.become('disconnected');
  clock.pass(ms);
  links.serves(MEMBER);
  clock.pass(20_100 - ms);
  expect([client.isClosed, clients.length]).toEqual([true, count]);
});
