import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { type Answer, ElectionProbe, StatusPoller } from '../src/index.ts';
import { SRVR_STANDALONE } from './answers.ts';
import { ManualClock } from './manual-clock.ts';

const CLOSED: Answer = { outcome: 'unreachable', reason: { code: 'closedUnanswered', at: 'zk:2181' } };
const REFUSED: Answer = { outcome: 'refused', reason: { code: 'nothingListens', at: 'zk:2181' } };

async function run(clock: ManualClock, ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 50) {
    clock.pass(50);
    await new Promise(setImmediate);
  }
}

/** Requires few attempts from the 15th second on, but no long pause between them. */
function expectSpaced(times: readonly number[], endMs: number): void {
  const late = times.filter((atMs) => atMs > 15_000);
  expect(late.length).toBeLessThanOrEqual((endMs - 15_000) / 2_500);
  expect(Math.max(...times.map((atMs, at) => (times[at + 1] ?? endMs) - atMs))).toBeLessThan(5_000);
}

it('polls a member whose handshakes fail less often, and fast again once it answers', async () => {
  const clock = new ManualClock();
  const times: number[] = [];
  const poller = new StatusPoller({
    members: [{ id: 1, name: 'zk', host: 'zk', port: 2181 }],
    intervalMs: 6_000,
    busyIntervalMs: 50,
    isFailingOver: () => true,
    clock,
    onEvent: () => undefined,
    async ask() {
      times.push(clock.nowMs());
      return clock.nowMs() > 60_000 ? { outcome: 'text', text: SRVR_STANDALONE } : CLOSED;
    },
  });
  poller.start();
  poller.hurry();
  await run(clock, 60_000);
  expectSpaced(times.splice(0), 60_000);
  await run(clock, 10_000);
  expect(times.length).toBeGreaterThan(8);
  poller.stop();
});

it.each([0, 2_500, 13_000, 40_000])('notices a stop and a return after %i ms of failures', async (ms) => {
  const clock = new ManualClock();
  const serving: Answer = { outcome: 'text', text: SRVR_STANDALONE };
  let answer: Answer = serving;
  let seen = '';
  const poller = new StatusPoller({
    members: [{ id: 1, name: 'zk', host: 'zk', port: 2181 }],
    intervalMs: 6_000,
    busyIntervalMs: 50,
    clock,
    ask: async () => answer,
    onEvent(event) {
      if (event.type === 'statusPolled') seen = 'text';
      if (event.type === 'statusUnavailable') seen = event.kind;
    },
  });
  poller.start();
  for (const next of [serving, REFUSED, serving]) {
    answer = CLOSED;
    await run(clock, ms);
    answer = next;
    await run(clock, 6_100);
    expect(seen).toBe(next.outcome);
  }
  poller.stop();
});

it('dials an election port less often while it closes each connection', async () => {
  const clock = new ManualClock();
  const times: number[] = [];
  const probe = new ElectionProbe({
    sid: 1000,
    members: [{ id: 1, host: 'zk', electionPort: 3888 }],
    clock,
    onEvent: () => undefined,
    dial() {
      times.push(clock.nowMs());
      const socket = Object.assign(new PassThrough().pause(), { localPort: 1, remotePort: 3888 });
      process.nextTick(() => {
        socket.emit('connect');
        socket.destroy();
      });
      return socket;
    },
  });
  probe.start();
  await run(clock, 60_000);
  probe.stop();
  expectSpaced(times, 60_000);
});
