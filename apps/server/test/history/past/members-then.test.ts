import { unknownMember } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import type { LoggedEvent, LoggedFacts } from '../../../src/history/activity/store/event-log.ts';
import { membersThen } from '../../../src/history/past/members-then.ts';
import { upgradeOutages } from '../../../src/storage/upgrade/outages.ts';

const event = (atMs: number, facts: LoggedFacts): LoggedEvent => ({ atMs, ...facts });
const serves = (atMs: number, name: string, mode: 'leader' | 'follower' | 'observer'): LoggedEvent =>
  event(atMs, { kind: 'state', name, state: 'serving', reason: 'answers', mode });
const EVENTS = [
  event(1_000, { kind: 'leader', name: 'zk-1', epoch: 4 }),
  serves(1_000, 'zk-1', 'leader'),
  serves(1_000, 'zk-2', 'follower'),
  serves(1_000, 'zk-3', 'observer'),
  event(5_000, { kind: 'state', name: 'zk-1', state: 'silent', reason: 'late' }),
  event(5_000, { kind: 'state', name: 'zk-1', state: 'down', reason: 'refused' }),
  event(6_000, {
    kind: 'notice',
    facts: { what: 'elected', name: 'zk-2', epoch: 5, from: 'zk-1', gapMs: 200 },
  }),
  serves(9_000, 'zk-1', 'follower'),
  event(20_000, { kind: 'statesEnd' }),
];
const MEMBERS = [1, 2, 3].map((id) => ({
  ...unknownMember(id),
  name: `zk-${id}`,
  role: id === 3 ? ('observer' as const) : ('voter' as const),
}));
const rolesAt = (epoch: number, timeMs: number | null, events = EVENTS) => {
  const { leader, members } = membersThen(
    { zxid: epoch * 2 ** 32 + 7, timeMs },
    upgradeOutages(events as never[]),
    MEMBERS,
  );
  return [leader, ...members.map(({ role }) => role)];
};

it('knows which member was the leader at a moment, and which did not answer', () => {
  expect(rolesAt(4, 2_000)).toEqual(['zk-1', 'leader', 'follower', 'observer']);
  expect(rolesAt(5, 7_000)).toEqual(['zk-2', 'down', 'leader', 'observer']);
  expect(rolesAt(5, 9_500)).toEqual(['zk-2', 'follower', 'leader', 'observer']);
});

it('knows nothing of an epoch without a record', () => {
  expect(rolesAt(3, 500)).toEqual([null]);
});

it('assumes no role for a member before it was seen, or while Vivarium did not run', () => {
  expect(rolesAt(4, 500)).toEqual(['zk-1', 'leader', 'unknown', 'unknown']);
  expect(rolesAt(5, 30_000)).toEqual(['zk-2', 'unknown', 'leader', 'unknown']);
});

it('reads the roles from the events of a release that logged no states', () => {
  const upgraded = [
    event(100, { kind: 'leader', name: 'zk-1', epoch: 3 }),
    event(300, { kind: 'notice', facts: { what: 'memberDown', name: 'zk-2', reason: null } }),
    event(500, { kind: 'notice', facts: { what: 'memberBack', name: 'zk-2', awayMs: 200 } }),
    event(500, { kind: 'statesEnd' }),
    ...EVENTS,
  ];
  for (const timeMs of [null, 200, 500, 900])
    expect(rolesAt(3, timeMs, upgraded)).toEqual(['zk-1', 'leader', 'follower', 'observer']);
  expect(rolesAt(3, 400, upgraded)).toEqual(['zk-1', 'leader', 'down', 'observer']);
  for (const timeMs of [null, 7_000, 30_000])
    expect(rolesAt(5, timeMs, upgraded)).toEqual(rolesAt(5, timeMs));
});

it('keeps an outage that lasted beyond the upgrade, as far as the earlier release watched it', () => {
  const upgraded = [
    event(100, { kind: 'leader', name: 'zk-1', epoch: 3 }),
    event(300, { kind: 'notice', facts: { what: 'memberDown', name: 'zk-2', reason: null } }),
    event(500, { kind: 'stopped' }),
    event(500, { kind: 'statesEnd' }),
    ...EVENTS,
  ];
  expect([200, 400, 900].map((timeMs) => rolesAt(3, timeMs, upgraded)[2])).toEqual([
    'follower',
    'down',
    'unknown',
  ]);
});
