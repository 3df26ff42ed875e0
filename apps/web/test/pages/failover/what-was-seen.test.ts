import { causeSentence, outageText, recordedNames } from '@vivarium/base';
import type { FailoverSummary } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { english } from '../../english.ts';
import { member as memberView } from '../ensemble/members.ts';
import { summary } from './failovers.ts';

const QUORUM_LOST: FailoverSummary['cause'] = { kind: 'quorumLost', member: null, members: [1, 2], text: '' };

const out = (member: number, state: 'down' | 'silent' | 'notServing', tMs: number) => ({
  member,
  state,
  tMs,
});

it.each<[string, Partial<FailoverSummary>]>([
  ['zk-1 stopped responding and was re-elected', { toLeader: 1 }],
  ['zk-1 stopped responding, but no new leader was elected', { toLeader: 1, toEpoch: null }],
  ['zk-1 and zk-2 went down, and quorum was lost', { cause: QUORUM_LOST, toLeader: null }],
  [
    'zk-1 and zk-2 went down, and quorum was lost until zk-3 became leader',
    { cause: QUORUM_LOST, toLeader: 3 },
  ],
  ['zk-1 lost its followers; zk-2 became leader', { cause: { kind: 'leaderDeposed', member: 1, text: '' } }],
  [
    'zk-2 went down while zk-1 was not serving, and quorum was lost until zk-3 became leader',
    { cause: { ...QUORUM_LOST, absent: [out(1, 'notServing', -25_000), out(2, 'down', 0)] }, toLeader: 3 },
  ],
  [
    'zk-1 was killed, zk-3 went down, and quorum was lost until zk-2 became leader',
    { cause: { ...summary.cause, members: [1, 3], absent: [out(1, 'down', 0), out(3, 'down', 150)] } },
  ],
  [
    'zk-1 went down while zk-3 did not respond; zk-2 became leader',
    {
      cause: { ...summary.cause, kind: 'leaderLost', absent: [out(3, 'silent', -9_000), out(1, 'down', 0)] },
    },
  ],
  [
    'zk-1 did not respond for about 8 s, and nothing was committed',
    {
      cause: { ...summary.cause, kind: 'silent' },
      toLeader: 1,
      toEpoch: null,
      gapMs: null,
      endedAtMs: 18_020,
    },
  ],
  [
    'zk-1 and zk-3 were down when Vivarium started; zk-2 became leader',
    { cause: { ...QUORUM_LOST, kind: 'beforeStart', absent: [out(1, 'down', 0), out(3, 'down', 0)] } },
  ],
  [
    'zk-1 was down when Vivarium started, then zk-3 went down; zk-2 became leader',
    { cause: { ...QUORUM_LOST, kind: 'beforeStart', absent: [out(1, 'down', 0), out(3, 'down', 20_000)] } },
  ],
  [
    'zk-1 did not respond while zk-3 was down, and nothing was committed',
    { cause: { ...summary.cause, kind: 'silent', absent: [out(3, 'down', -60_000), out(1, 'silent', 0)] } },
  ],
  ['zk-2 was elected, but the election was not observed', { isUnobserved: true }],
])('describes a record as "%s"', (sentence, facts) => {
  const cause = { kind: 'leaderLost', member: 1, text: '' } as const;
  expect(causeSentence({ ...summary, cause, ...facts }, (id) => `zk-${id}`, english)).toBe(sentence);
});

it.each([
  ['about 410 ms', 412, 380, 444],
  ['about 6 s', 6_000, 5_600, 6_400],
  ['at most 0.3 s', 113, 0, 220],
  ['about 1 s', 1_178, 118, 1_800],
  ['about 12 s', 12_000, 9_664, 14_610],
  ['at most 2.4 s', 0, 0, 2_360],
  ['at most 1 h 0 min', 1_800_000, 200, 3_600_000],
  ['at least 20 s', 50_000, 20_900, 90_000],
  ['at most 40 s', null, 0, 40_000],
])('states an outage only as exactly as it is known: %s', (text, gapMs, min, max) => {
  expect(outageText({ ...summary, gapMs, gapBoundsMs: { min, max } }, english)).toBe(text);
});

it('names the members of a stored failover as recorded, after their ids have moved to other members', () => {
  const byPosition = ['zk-3', 'zk-1'].map((name, index) => ({ id: index + 1, name }));
  const byServerId = [1, 2, 3].map((id) => memberView(id));
  const nameOf = recordedNames({ ...summary, members: byPosition }, { members: byServerId });
  expect([nameOf(1), nameOf(2)]).toEqual(['zk-3', 'zk-1']);
});
