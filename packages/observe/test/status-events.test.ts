import type { TimelineEvent } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { systemClock } from '../src/clock.ts';
import { between } from '../src/estimated-start.ts';
import { StatusEvents } from '../src/status-events.ts';
import { watch } from '../src/watched-member.ts';
import { SRVR_LEADER } from './answers.ts';

it.each([
  ['refused', 'not-serving', 'refused'],
  ['not-serving', 'not-serving', 'refused'],
  ['refused', 'timeout', 'not-serving'],
] as const)('dates only the first of %s, %s and %s by the end of the session', (...outcomes) => {
  let nowMs = 0;
  const told: TimelineEvent[] = [];
  const clock = { ...systemClock, nowMs: () => nowMs };
  const events = new StatusEvents({ clock, onEvent: (event) => told.push(event) });
  const member = watch({ id: 1, name: 'zk1', host: 'zk1', port: 2181 });
  member.session.silent(between(0, 0), nowMs);
  for (const outcome of outcomes) {
    nowMs += 10_000;
    events.tell(member, { outcome, reason: { code: 'quoted', text: outcome } }, 1, between(nowMs, nowMs));
  }
  const failures = told.filter(({ type }) => type === 'statusUnavailable');
  expect(failures.map(({ sinceAtMs }) => sinceAtMs)).toEqual([0, 20_000, 30_000]);
});

it.each([
  [10_980, 0],
  [9_500, 0],
  [10_100, 10_950],
])(
  'dates a refusal that overtakes the end of the session by a read at %i or a poll at %i ms',
  (readMs, pollMs) => {
    const nowMs = 11_000;
    const told: TimelineEvent[] = [];
    const clock = { ...systemClock, nowMs: () => nowMs };
    const events = new StatusEvents({ clock, onEvent: (event) => told.push(event) });
    const member = watch({ id: 1, name: 'zk1', host: 'zk1', port: 2181 });
    member.last = 'text';
    member.session.heard(readMs + 20, readMs);
    const refusal = { outcome: 'refused', reason: { code: 'nothingListens', at: 'zk1' } } as const;
    events.tell(member, refusal, 1, between(pollMs, nowMs));
    expect(told).toMatchObject([between(Math.max(readMs, pollMs), nowMs)]);
  },
);

it.each([
  ['leader', 'own', 'leader'],
  ['follower', 'own', 'follower'],
  ['observer', 'own', 'observer'],
  ['standalone', 'own', 'standalone'],
  ['leader', 'shared', 'follower'],
  ['observer', 'shared', 'follower'],
  ['standalone', 'shared', 'standalone'],
])('reports the mode %s at a member’s %s address as %s', (answered, address, mode) => {
  const told: TimelineEvent[] = [];
  const events = new StatusEvents({ clock: systemClock, onEvent: (event) => told.push(event) });
  const member = {
    ...watch({ id: 1, name: 'zk1', host: 'zk1', port: 2181 }),
    isShared: address === 'shared',
  };
  const text = SRVR_LEADER.replace('Mode: leader', `Mode: ${answered}`);
  events.tell(member, { outcome: 'text', text }, 1, between(0, 0));
  expect(told).toMatchObject([{ mode }, { status: { mode } }]);
});
