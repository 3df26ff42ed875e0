import { describe, expect, it } from 'vitest';
import { AddressSurvey, type SessionSign } from '../src/address-survey.ts';
import type { Answer } from '../src/index.ts';

const EPOCH = 2 ** 32;
const NOT_SERVING: Answer = { outcome: 'not-serving', reason: { code: 'notServing', at: 'lb:2181' } };
const HUNG_UP: Answer = { outcome: 'unreachable', reason: { code: 'closedUnanswered', at: 'lb:2181' } };

interface Server {
  mode: string;
  zxid: number;
  received: number;
  failure?: Answer;
}

function answerOf(server: Server): Answer {
  server.received += 1;
  const { mode, zxid, received, failure } = server;
  const text = `Zookeeper version: 3.9.6\nLatency min/avg/max: 0/0/0\nReceived: ${received}\nSent: 0\nConnections: 1
Outstanding: 0\nZxid: 0x${zxid.toString(16)}\nMode: ${mode}\nNode count: 5\n`;
  return failure ?? { outcome: 'text', text };
}

/** An address in front of two followers and a leader. `choose` picks the server for the nth connection. */
function balancer(choose: (n: number) => number, isAlone = true) {
  const servers = ['follower', 'follower', 'leader'].map(
    (mode): Server => ({ mode, zxid: EPOCH + 7, received: 0 }),
  );
  const survey = new AddressSurvey(isAlone);
  let connections = 0;
  const ask = async () => {
    const answer = answerOf(servers[choose(connections++)] as Server);
    return { answer, askedAtMs: 0, answeredAtMs: 0 };
  };
  const poll = async (session: SessionSign = 'none') => {
    const before = connections;
    const { answer } = await survey.poll(ask, () => session);
    const zxid = answer.outcome === 'text' ? /Zxid: (\S+)/.exec(answer.text)?.[1] : answer.outcome;
    return { zxid, commands: connections - before };
  };
  return { servers: servers as [Server, Server, Server], survey, poll };
}

describe('AddressSurvey', () => {
  it.each([
    ['round robin', (n: number) => n % 3],
    ['an irregular choice', (n: number) => Number('0010220112'[n % 10])],
  ])('notices %s in the first poll, and then sends one command per poll', async (_, choose) => {
    const { survey, poll } = balancer(choose);
    await poll();
    expect(survey.isShared).toBe(true);
    for (let round = 0; round < 300; round += 1) expect((await poll('held')).commands).toBe(1);
    expect(survey.isShared).toBe(true);
  });

  it('notices two followers by their counters, also among other addresses', async () => {
    const { servers, survey, poll } = balancer((n) => n % 2, false);
    servers[0].received = 500;
    expect((await poll()).commands).toBe(1);
    await poll();
    expect(survey.isShared).toBe(true);
  });

  it('notices a sticky choice by the server id of a session, and forgets it after a calm time', async () => {
    const { survey, poll } = balancer(() => 0);
    survey.sessionFrom(1);
    await poll();
    survey.sessionFrom(1);
    expect(survey.isShared).toBe(false);
    survey.sessionFrom(2);
    expect(survey.isShared).toBe(true);
    for (let round = 0; round <= 100; round += 1) await poll();
    expect(survey.isShared).toBe(false);
  });

  it.each([
    ['nothingListens', false],
    ['closedUnanswered', true],
  ] as const)('takes another server id after the failure %s for a load balancer: %s', (code, isShared) => {
    const { survey } = balancer(() => 0);
    survey.sessionFrom(1);
    survey.failed({ code, at: 'localhost:2181' });
    survey.sessionFrom(2);
    expect(survey.isShared).toBe(isShared);
  });

  it('takes one change of the mode for an election that fitted into a slow request', async () => {
    let chosen = 2;
    const { survey, poll } = balancer(() => chosen);
    await poll();
    chosen = 0;
    await poll('held');
    expect(survey.isShared).toBe(false);
  });

  it.each<[string, Partial<Server>]>([
    ['srst', { received: 0 }],
    ['an election that it lost', { mode: 'follower', received: 0 }],
    ['an election that it won', { zxid: 2 * EPOCH, received: 0 }],
    ['a wipe', { zxid: EPOCH, received: 0 }],
  ])('takes one server for one after %s', async (_, change) => {
    const { servers, survey, poll } = balancer(() => 2);
    for (let round = 0; round < 3; round += 1) {
      await poll();
      Object.assign(servers[2], change);
    }
    expect(survey.isShared).toBe(false);
  });

  it('reports no failure while one server serves, also in the first poll', async () => {
    const { servers, survey, poll } = balancer((n) => n % 3);
    servers[0].failure = NOT_SERVING;
    for (let round = 0; round < 6; round += 1) expect((await poll()).zxid).toBe('0x100000007');
    expect(survey.isShared).toBe(true);
  });

  it('reports an election, and then the epoch that only the new leader shows', async () => {
    const { servers, poll } = balancer((n) => n % 3);
    await poll();
    for (const server of servers) server.failure = server.mode === 'leader' ? HUNG_UP : NOT_SERVING;
    expect((await poll('broken')).zxid).toBe('not-serving');
    expect((await poll('broken')).commands).toBeLessThanOrEqual(2);
    Object.assign(servers[0], { failure: undefined, received: 0 });
    Object.assign(servers[1], { failure: undefined, received: 0, mode: 'leader', zxid: 2 * EPOCH });
    for (let round = 0; round < 6; round += 1) expect((await poll()).zxid).toBe('0x200000000');
  });
});
