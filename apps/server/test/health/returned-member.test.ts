import { expect, it } from 'vitest';
import { explainerOf } from '../../src/health/engine/outage-gaps.ts';
import { unansweredGaps } from '../../src/health/facts/status.ts';

const [gap] = unansweredGaps('cons', [{ name: 'zk-1' }]);

it('awaits a command that a member missed while it was out, once that member serves again', () => {
  const missed = { ...gap!, wasOut: true };
  expect(explainerOf([], ['zk-1', 'zk-2'])(missed)).toMatchObject({ code: 'pending', isPending: true });
  expect(explainerOf([], ['zk-2'])(missed)).toEqual(missed);
});

it('awaits rates only while a member has just returned', () => {
  const measuring = { code: 'measuring', reason: gap!.reason };
  expect([['zk-1'], []].map((names) => explainerOf([], names)(measuring).isPending)).toEqual([
    true,
    undefined,
  ]);
});

it('keeps reporting a command that a serving member does not respond to', () => {
  expect(explainerOf([], ['zk-1'])(gap!)).toEqual(gap);
});
