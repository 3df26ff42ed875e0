import { expect, it } from 'vitest';
import { ElectionProbe } from '../../src/index.ts';
import { ManualClock } from '../manual-clock.ts';

/** Longer than the time that the probe waits for an answer before it reports a failure. */
const SILENCE_MS = 10_000;
/** Address of members that are never reached, because the test ends before a connection could be established. */
const NOBODY = { host: '127.0.0.1', electionPort: 1 };

function silent(onFailed: (probe: ElectionProbe) => void): { probe: ElectionProbe; clock: ManualClock } {
  const clock = new ManualClock();
  const probe: ElectionProbe = new ElectionProbe({
    sid: 1000,
    members: [
      { id: 1, ...NOBODY },
      { id: 2, ...NOBODY },
    ],
    clock,
    onEvent: (event) => {
      if (event.type === 'dataSourceChanged' && event.state.name === 'failed') onFailed(probe);
    },
  });
  probe.start();
  clock.pass(SILENCE_MS);
  return { probe, clock };
}

it('an election probe has one scheduled round, and none after `stop`, even if a callback asks it to hurry', () => {
  let news = 0;
  const { probe, clock } = silent((each) => {
    news += 1;
    each.hurry();
  });
  expect(news).toBeGreaterThan(0);
  expect(clock.waiting).toBe(1);
  probe.stop();
  expect(clock.waiting).toBe(0);
});

it('an election probe sends nothing after it was stopped in the middle of a round', () => {
  const { clock } = silent((each) => each.stop());
  expect(clock.waiting).toBe(0);
});
