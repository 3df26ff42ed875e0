import { type TimelineEvent, violations } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { type Answer, type PolledMember, StatusPoller } from '../src/index.ts';
import { SRVR_3_4, SRVR_LEADER, SRVR_STANDALONE } from './answers.ts';
import { ManualClock } from './manual-clock.ts';

const text = (answer: string): Answer => ({ outcome: 'text', text: answer });
const REFUSED_WORD: Answer = {
  outcome: 'not-whitelisted',
  reason: { code: 'quoted', text: 'not in 4lw.commands.whitelist' },
};
const CLOSED: Answer = { outcome: 'refused', reason: { code: 'nothingListens', at: 'h1:2181' } };
const TIMEOUT: Answer = { outcome: 'timeout', reason: { code: 'quoted', text: 'no answer' } };
const member = (id: number): PolledMember => ({ id, name: `zk-${id}`, host: `h${id}`, port: 2181 });

/** Test fixture around a status poller. The test answers the poller's requests itself. */
class Rig {
  readonly clock = new ManualClock();
  readonly events: TimelineEvent[] = [];
  readonly asked: { readonly host: string; readonly word: string; answer(answer: Answer): Promise<void> }[] =
    [];
  readonly poller: StatusPoller;

  constructor(members: number, mntrIntervalMs = 0) {
    this.poller = new StatusPoller({
      members: Array.from({ length: members }, (_, i) => member(i + 1)),
      intervalMs: 1_000,
      mntrIntervalMs,
      clock: this.clock,
      onEvent: (event) => this.events.push(event),
      ask: ({ host }, word) =>
        new Promise((resolve) => {
          const answer = async (given: Answer) => {
            resolve(given);
            // The poller handles the answer and sends its next request in promise reactions: wait for them.
            await new Promise((done) => setImmediate(done));
          };
          this.asked.push({ host, word, answer });
        }),
    });
  }

  /** Answers the pending request to `host`, after checking that the request is the four-letter command `word`. */
  async answer(host: string, word: string, answer: Answer): Promise<void> {
    const at = this.asked.findIndex((each) => each.host === host);
    const question = this.asked.splice(at, 1)[0];
    expect(question?.word).toBe(word);
    await question?.answer(answer);
  }

  said(): string[] {
    return this.events.splice(0).map((event) => {
      const what = event.type === 'dataSourceChanged' ? ` ${event.state.name}` : '';
      return `${event.member} ${event.type}${what}${event.type === 'statusUnavailable' ? ` ${event.kind}` : ''}`;
    });
  }
}

describe('StatusPoller', () => {
  it('reports members, mode and status, and polls again at every interval', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    expect(rig.said()).toEqual(['1 memberListed', '0 dataSourceChanged on']);
    await rig.answer('h1', 'srvr', text(SRVR_STANDALONE));
    await rig.answer('h1', 'mntr', text('zk_global_sessions\t3\nzk_local_sessions\t1\n'));
    expect(rig.events.at(-1)).toMatchObject({
      type: 'statusPolled',
      status: { mode: 'standalone', sessions: 4 },
    });
    expect(rig.said()).toEqual(['1 modeChanged', '1 statusPolled']);
    rig.clock.pass(999);
    expect(rig.asked).toHaveLength(0);
    rig.clock.pass(1);
    await rig.answer('h1', 'srvr', text(SRVR_LEADER));
    await rig.answer('h1', 'mntr', REFUSED_WORD);
    expect(rig.said()).toEqual(['1 modeChanged', '1 statusPolled']);
    rig.poller.stop();
    expect(rig.said()).toEqual(['0 dataSourceChanged off']);
  });

  it('reports a member’s configuration faults once, until it withdraws them', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    const even = 'Fault data: {"kind":"evenVoters","voters":4}\n';
    const faults = () =>
      rig.events.splice(0).flatMap((event) => (event.type === 'faultsChanged' ? event.faults : []));
    const kinds: number[] = [];
    const NOT_SERVING = {
      outcome: 'not-serving',
      reason: { code: 'quoted', text: 'serves no requests yet' },
      rest: even,
    } as const;
    for (const answer of [text(SRVR_LEADER + even), NOT_SERVING, text(SRVR_LEADER)]) {
      await rig.answer('h1', 'srvr', answer);
      if (answer.outcome === 'text') await rig.answer('h1', 'mntr', text(''));
      kinds.push(rig.events.filter(({ type }) => type === 'faultsChanged').length);
      if (kinds.length === 1) expect(faults()).toEqual([{ kind: 'evenVoters', voters: 4 }]);
      rig.clock.pass(1_000);
    }
    expect(kinds).toEqual([1, 0, 1]);
    expect(faults()).toEqual([]);
  });

  it('reports once that a member does not serve because its disk is full', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    rig.said();
    const rest = 'Fault data: {"kind":"diskFull","cause":"cannot write log.1: no space is left"}\n';
    for (const expected of [['1 modeChanged', '1 diskFailed'], []]) {
      await rig.answer('h1', 'srvr', {
        outcome: 'not-serving',
        reason: { code: 'quoted', text: 'serves no requests yet' },
        rest,
      });
      if (expected.length > 0)
        expect(rig.events.at(-1)).toMatchObject({
          reason: { code: 'quoted', text: 'cannot write log.1: no space is left' },
        });
      expect(rig.said()).toEqual(expected);
      rig.clock.pass(1_000);
    }
    await rig.answer('h1', 'srvr', text(SRVR_STANDALONE));
    await rig.answer('h1', 'mntr', REFUSED_WORD);
    expect(rig.said()).toEqual(['1 modeChanged', '1 statusPolled']);
  });

  it('does not let a hung member delay others, nor send it a second command', async () => {
    const rig = new Rig(2);
    rig.poller.start();
    for (let round = 0; round < 5; round++) {
      await rig.answer('h2', 'srvr', {
        outcome: 'refused',
        reason: { code: 'quoted', text: 'nothing listens' },
      });
      expect(rig.asked.map(({ host }) => host)).toEqual(['h1']);
      rig.clock.pass(1_000);
    }
    expect(rig.said().filter((line) => line.startsWith('2 statusUnavailable'))).toHaveLength(5);
    await rig.answer('h1', 'srvr', { outcome: 'timeout', reason: { code: 'quoted', text: 'no answer' } });
    rig.clock.pass(1_000);
    expect(rig.asked.map(({ host }) => host).sort()).toEqual(['h1', 'h2']);
  });

  it('sends mntr only once in its interval, but at once when a member is back', async () => {
    const rig = new Rig(1, 3_000);
    const down: Answer = { outcome: 'refused', reason: { code: 'quoted', text: 'nothing listens' } };
    const up = text(SRVR_STANDALONE);
    const sentMntr: boolean[] = [];
    rig.poller.start();
    for (const answer of [up, up, up, up, down, up, up]) {
      await rig.answer('h1', 'srvr', answer);
      sentMntr.push(rig.asked.length > 0);
      if (rig.asked.length > 0) await rig.answer('h1', 'mntr', text('zk_global_sessions\t3\n'));
      rig.clock.pass(1_000);
    }
    expect(sentMntr).toEqual([true, false, false, true, false, true, false]);
    expect(rig.events.at(-1)).toMatchObject({ type: 'statusPolled', status: { sessions: 3 } });
  });

  it('waits before it sends mntr again after a refusal', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    await rig.answer('h1', 'srvr', text(SRVR_STANDALONE));
    await rig.answer('h1', 'mntr', REFUSED_WORD);
    let rounds = 0;
    for (; rounds < 100 && rig.asked.length === 0; rounds++) {
      rig.clock.pass(1_000);
      await rig.answer('h1', 'srvr', text(SRVR_STANDALONE));
    }
    expect([rounds, rig.asked[0]?.word]).toEqual([61, 'mntr']);
    expect(rig.poller.mntr(1)).toEqual(REFUSED_WORD);
    expect(rig.poller.mntr(2)).toBeNull();
  });

  it('forgets a refusal of mntr when the member restarts', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    await rig.answer('h1', 'srvr', text(SRVR_STANDALONE));
    await rig.answer('h1', 'mntr', REFUSED_WORD);
    rig.clock.pass(1_000);
    await rig.answer('h1', 'srvr', CLOSED);
    expect(rig.poller.mntr(1)).toBeNull();
    rig.clock.pass(1_000);
    await rig.answer('h1', 'srvr', text(SRVR_STANDALONE));
    expect(rig.asked.map(({ word }) => word)).toEqual(['mntr']);
  });

  it('reports that polling failed only when no member answers it', async () => {
    const rig = new Rig(2);
    rig.poller.start();
    rig.said();
    await rig.answer('h1', 'srvr', REFUSED_WORD);
    expect(rig.said()).toEqual(['1 statusUnavailable not-whitelisted']);
    await rig.answer('h2', 'srvr', REFUSED_WORD);
    expect(rig.said()).toEqual(['2 statusUnavailable not-whitelisted', '0 dataSourceChanged failed']);
    rig.clock.pass(1_000);
    await rig.answer('h1', 'srvr', { outcome: 'refused', reason: { code: 'quoted', text: '' } });
    expect(rig.said()).toEqual(['1 statusUnavailable refused', '0 dataSourceChanged on']);
  });

  it('reports a member that does not serve as electing, and foreign text as not ZooKeeper', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    rig.said();
    await rig.answer('h1', 'srvr', { outcome: 'not-serving', reason: { code: 'quoted', text: '' } });
    expect(rig.events[0]).toMatchObject({ type: 'modeChanged', mode: 'looking' });
    expect(rig.said()).toEqual(['1 modeChanged', '1 statusUnavailable not-serving']);
    rig.clock.pass(1_000);
    await rig.answer('h1', 'srvr', text('HTTP/1.1 400 Bad Request'));
    await rig.answer('h1', 'mntr', text('HTTP/1.1 400 Bad Request'));
    expect(rig.said()).toEqual(['1 statusUnavailable not-zookeeper', '0 dataSourceChanged failed']);
  });

  it('dates a change between the last answered request and the first that shows it', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    rig.clock.pass(40);
    await rig.answer('h1', 'srvr', text(SRVR_LEADER));
    await rig.answer('h1', 'mntr', REFUSED_WORD);
    expect(rig.events.at(-1)).toMatchObject({ status: { answerMs: 40 } });
    rig.clock.pass(1_460);
    await rig.answer('h1', 'srvr', TIMEOUT);
    expect(rig.events.at(-1)).toMatchObject({ sinceAtMs: 500, resolutionMs: 500 });
    while (rig.asked.length === 0) rig.clock.pass(500);
    await rig.answer('h1', 'srvr', CLOSED);
    expect(rig.events.at(-1)).toMatchObject({ kind: 'refused', sinceAtMs: rig.clock.nowMs() / 2 });
  });

  it.each<[string, Partial<PolledMember>, Answer, string]>([
    ['a tunnel’s port is closed', { isForwarded: true }, CLOSED, '1 statusUnavailable unreachable'],
    [
      'a proxy cannot connect',
      {},
      { outcome: 'refused', reason: { code: 'notForwarded', at: 'h1:2181' } },
      '1 statusUnavailable unreachable',
    ],
    [
      'the proxy is down',
      {},
      { outcome: 'unreachable', reason: { code: 'proxyFailed', at: 'proxy:1080', fault: 'down' } },
      '0 dataSourceChanged failed',
    ],
  ])('does not report that a member refuses if %s', async (_, facts, answer, said) => {
    const rig = new Rig(0);
    rig.poller.relist([{ ...member(1), ...facts }]);
    rig.said();
    await rig.answer('h1', 'srvr', answer);
    expect(rig.said()).toEqual([said]);
  });

  it('does not report a timeout while the member answers reads', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    rig.said();
    rig.poller.heard(1);
    await rig.answer('h1', 'srvr', TIMEOUT);
    expect(rig.said()).toEqual([]);
  });

  it('ignores the answer from a member’s former address, and lists an IPv6 address in brackets', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    rig.poller.relist([{ ...member(1), host: '::1' }]);
    await rig.answer('h1', 'srvr', CLOSED);
    expect(rig.events.at(-1)).toMatchObject({ type: 'memberListed', address: '[::1]:2181' });
  });

  it('ignores answers that arrive after it was stopped', async () => {
    const rig = new Rig(1);
    rig.poller.start();
    rig.poller.stop();
    rig.said();
    await rig.answer('h1', 'srvr', { outcome: 'refused', reason: { code: 'quoted', text: '' } });
    expect(rig.said()).toEqual([]);
    rig.clock.pass(10_000);
    expect(rig.asked).toEqual([]);
  });

  it('produces a well-formed sequence of events', async () => {
    const rig = new Rig(2);
    rig.poller.start();
    for (const answer of [SRVR_STANDALONE, SRVR_LEADER, SRVR_LEADER, 'junk', SRVR_LEADER]) {
      for (const host of ['h1', 'h2']) {
        await rig.answer(host, 'srvr', text(answer));
        const next = rig.asked.find((each) => each.host === host);
        if (next?.word === 'mntr') await rig.answer(host, 'mntr', REFUSED_WORD);
      }
      rig.clock.pass(1_000);
    }
    rig.poller.stop();
    expect(rig.events.length).toBeGreaterThan(10);
    expect(violations(rig.events)).toEqual([]);
  });
});

/** Creates a poller that sends each of three members one command per interval. Records each command and its time. */
function sparing(answerTo: (word: string) => Answer, version = SRVR_LEADER) {
  const clock = new ManualClock();
  const asked: { readonly atMs: number; readonly word: string; readonly host: string }[] = [];
  const events: TimelineEvent[] = [];
  const down = new Set<string>();
  const poller = new StatusPoller({
    members: [member(1), member(2), member(3)],
    intervalMs: 6_000,
    busyIntervalMs: 50,
    clock,
    onEvent: (event) => events.push(event),
    ask: async ({ host }, word) => {
      asked.push({ atMs: clock.nowMs(), word, host });
      if (down.has(host)) return { outcome: 'refused', reason: { code: 'quoted', text: 'nothing listens' } };
      return word === 'srvr' ? text(version) : answerTo(word);
    },
  });
  const pass = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 50) {
      clock.pass(50);
      await new Promise((done) => setImmediate(done));
    }
  };
  return { poller, asked, events, pass, clock, down };
}

describe('a poller with limited load', () => {
  it('sends each member at most one command in 5 s, including requests from outside', async () => {
    const { poller, asked, pass } = sparing(() => text('zk_global_sessions\t3\n'));
    poller.start();
    await pass(1_000);
    asked.length = 0;
    const conf = poller.inTurn(2, 'conf');
    await pass(60_000);
    expect(await conf).toMatchObject({ outcome: 'text' });
    const ofTwo = asked.filter(({ host }) => host === 'h2');
    expect(ofTwo.length).toBeLessThanOrEqual(12);
    expect(ofTwo.slice(1).every(({ atMs }, at) => atMs - (ofTwo[at]?.atMs ?? 0) >= 5_000)).toBe(true);
    expect(new Set(ofTwo.map(({ word }) => word))).toEqual(new Set(['srvr', 'mntr', 'conf']));
  });

  it('polls a 3.4 member a third as often, because it logs three lines per command', async () => {
    const { poller, asked, pass } = sparing(() => REFUSED_WORD, SRVR_3_4);
    poller.start();
    await pass(1_000);
    asked.length = 0;
    await pass(60_000);
    expect(asked.filter(({ host }) => host === 'h1').length).toBeLessThanOrEqual(4);
  });

  it('polls faster for half a second when a member that still answers is reported silent', async () => {
    const { poller, asked, events, pass, clock } = sparing(() => REFUSED_WORD);
    poller.start();
    await pass(10_000);
    asked.length = 0;
    poller.silent(1, { sinceAtMs: clock.nowMs() - 30, resolutionMs: 30 });
    await pass(3_000);
    const ofOne = asked.filter(({ host }) => host === 'h1');
    expect(ofOne.length).toBeGreaterThan(5);
    expect(ofOne.length).toBeLessThan(15);
    expect(events.some(({ type }) => type === 'statusUnavailable')).toBe(false);
  });

  it('dates a failure to the moment at which the member stopped answering', async () => {
    const { poller, events, pass, clock, down } = sparing(() => REFUSED_WORD);
    poller.start();
    await pass(10_000);
    down.add('h1');
    const since = { sinceAtMs: clock.nowMs() - 30, resolutionMs: 30 };
    poller.silent(1, since);
    await pass(50);
    expect(events.find(({ type }) => type === 'statusUnavailable')).toMatchObject({ member: 1, ...since });
  });

  it('reports the return of one member before the stop of the next, as in a rolling restart', async () => {
    const { poller, events, pass, down } = sparing(() => REFUSED_WORD);
    down.add('h2');
    poller.start();
    await pass(1_000);
    down.delete('h2');
    down.add('h1');
    events.length = 0;
    poller.hurry();
    await pass(200);
    const polls = events.filter(({ type, member }) => type.startsWith('status') && member !== 3);
    expect(polls[0]).toMatchObject({ type: 'statusPolled', member: 2 });
    expect(polls).toContainEqual(expect.objectContaining({ type: 'statusUnavailable', member: 1 }));
  });

  it('polls less and less often while an outage lasts', async () => {
    const { poller, asked, pass, clock } = sparing(() => REFUSED_WORD);
    poller.start();
    await pass(1_000);
    const startMs = clock.nowMs();
    const countPollsUpTo = async (ms: number): Promise<number> => {
      asked.length = 0;
      while (clock.nowMs() - startMs < ms) {
        poller.hurry();
        await pass(50);
      }
      return asked.filter(({ host }) => host === 'h1').length;
    };
    expect(await countPollsUpTo(5_000)).toBeGreaterThan(90);
    expect(await countPollsUpTo(60_000)).toBeLessThan(300);
    expect(await countPollsUpTo(120_000)).toBeLessThan(90);
  });

  it('reports a member that is down as unreachable to queued requests, without waiting for an answer', async () => {
    const { poller, pass } = sparing(() => REFUSED_WORD, 'no ZooKeeper');
    poller.start();
    await pass(1_000);
    const conf = poller.inTurn(1, 'conf');
    await pass(6_000);
    expect((await conf).outcome).toBe('unreachable');
  });
});
