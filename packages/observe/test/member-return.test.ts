import { changesOf, type EnsembleView } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { type Answer, EnsembleObserver } from '../src/index.ts';
import { SRVR_LEADER, SRVR_STANDALONE } from './answers.ts';
import { ManualClock } from './manual-clock.ts';

const [POLL_MS, TIMEOUT_MS, STEP_MS, STOP_MS] = [6_000, 5_000, 50, 3_000];
const START_MS = new ManualClock().wallMs();
const at = 'zk:2181';
const STANDALONE: Answer = { outcome: 'text', text: SRVR_STANDALONE };
const REFUSED: Answer = { outcome: 'refused', reason: { code: 'nothingListens', at } };
const NOT_SERVING: Answer = { outcome: 'not-serving', reason: { code: 'notServing', at } };
const TIMEOUT: Answer = { outcome: 'timeout', reason: { code: 'noAnswer', at, withinMs: TIMEOUT_MS } };

type Server = (nowMs: number) => readonly [answer: Answer, afterMs?: number];

const observe = (...servers: Server[]): Promise<EnsembleView> => observeFor(40_000, servers);

/** Returns the view after the servers have been polled for this time. */
async function observeFor(forMs: number, servers: Server[]): Promise<EnsembleView> {
  const clock = new ManualClock();
  const observer = new EnsembleObserver({
    members: servers.map((_, port) => ({ id: port + 1, name: `zk${port + 1}`, host: 'zk', port })),
    pollIntervalMs: POLL_MS,
    busyIntervalMs: STEP_MS,
    clock,
    async ask({ port }, command) {
      if (command !== 'srvr')
        return { outcome: 'not-whitelisted', reason: { code: 'notWhitelisted', command, at } };
      const [answer, afterMs = 0] = servers[port]!(clock.nowMs());
      if (afterMs > 0) await new Promise<void>((done) => clock.after(Math.min(afterMs, TIMEOUT_MS), done));
      return afterMs > TIMEOUT_MS ? TIMEOUT : answer;
    },
  });
  observer.start();
  while (clock.nowMs() < forMs) {
    await new Promise(setImmediate);
    clock.pass(STEP_MS);
  }
  const { view } = observer;
  observer.stop();
  return view;
}

const returnMs = (view: EnsembleView): number => changesOf(view, 1).at(-1)!.sinceMs - START_MS;

it.each([13_000, 15_500, 21_000, 26_000])(
  'shows a standalone server that is frozen until %i ms as back only from then on',
  async (thawMs) => {
    const view = await observe((nowMs) => [STANDALONE, nowMs < STOP_MS ? 0 : thawMs - nowMs]);
    expect(returnMs(view)).toBe(thawMs);
    expect(view.unobserved).toMatchObject([{ untilMs: START_MS + thawMs }]);
  },
);

it.each([100, 500, 1_500])(
  'sees the return of a standalone server that answers no request from the first %i ms of its start',
  async (startingMs) => {
    const servingMs = 18_000 + startingMs;
    const view = await observe((nowMs) => {
      if (nowMs < STOP_MS || nowMs >= servingMs) return [STANDALONE];
      return nowMs < 18_000 ? [REFUSED] : [TIMEOUT, TIMEOUT_MS];
    });
    expect(view.unobserved ?? []).toEqual([]);
    expect(Math.abs(returnMs(view) - servingMs)).toBeLessThanOrEqual(1_000);
  },
);

it('loses sight of a standalone server that hangs from its start on, and asks it seldom', async () => {
  let asks = 0;
  const view = await observe((nowMs) => {
    if (nowMs < 18_000) return [nowMs < STOP_MS ? STANDALONE : REFUSED];
    asks += 1;
    return [TIMEOUT, TIMEOUT_MS];
  });
  expect(view.unobserved).toMatchObject([{ untilMs: null }]);
  expect(asks).toBeLessThanOrEqual(10);
});

const LEADER: Answer = { outcome: 'text', text: SRVR_LEADER };
const FOLLOWER: Answer = { outcome: 'text', text: SRVR_LEADER.replace('Mode: leader', 'Mode: follower') };
const QUORUM: Server[] = [() => [FOLLOWER], () => [LEADER]];

it.each([13_300, 16_500, 23_500])(
  'dates a follower that joins at %i ms to within a second',
  async (joinMs) => {
    const view = await observe(
      (nowMs) => [nowMs < STOP_MS || nowMs >= joinMs ? FOLLOWER : NOT_SERVING],
      ...QUORUM,
    );
    expect(Math.abs(view.members[0]!.condition.sinceMs! - START_MS - joinMs)).toBeLessThanOrEqual(1_000);
  },
);

it.each([18_000, 19_500, 21_000, 22_500])(
  'sees a follower serve for 2 s from %i ms on, after it has long been joining',
  async (joinMs) => {
    const view = await observe(
      (nowMs) => {
        if (nowMs >= joinMs + 2_000) return [REFUSED];
        return [nowMs < STOP_MS || nowMs >= joinMs ? FOLLOWER : NOT_SERVING];
      },
      ...QUORUM,
    );
    const states = changesOf(view, 1).map(({ state }) => state);
    expect(states.slice(-3)).toEqual(['notServing', 'serving', 'down']);
  },
);

it('polls a member that never serves again at the usual pace after five minutes', async () => {
  let asks = 0;
  const stuck: Server = (nowMs) => {
    if (nowMs > 320_000) asks += 1;
    return [nowMs < STOP_MS ? FOLLOWER : NOT_SERVING];
  };
  await observeFor(380_000, [stuck, ...QUORUM]);
  expect(asks).toBe(60_000 / POLL_MS);
});
