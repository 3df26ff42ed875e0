import { describe, expect, it } from 'vitest';
import { en } from '../../../src/pages/ensemble/en.ts';
import { quorumSentence } from '../../../src/pages/ensemble/reason-sentences.ts';
import type { Translate } from '../../../src/shared/i18n/language.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import {
  glyphOf,
  isInQuorum,
  isLeadingMember,
  modeLine,
  statusText,
} from '../../../src/shared/member/appearance.ts';
import { outageSentence } from '../../../src/shared/member/outage-sentence.ts';
import { verdictSentence } from '../../../src/shared/member/verdict.ts';
import { hasConnectionProblem, type StreamState } from '../../../src/shared/stores/stream-store.ts';
import { english } from '../../english.ts';
import { DOWN, ensemble, lost, member } from '../../pages/ensemble/members.ts';

const key: Translate = (name) => name;
const { standing } = ensemble();

describe('member appearance', () => {
  it('shows a fault with priority over the mode', () => {
    const looks = [
      member(1),
      member(2, { mode: 'leader' }),
      member(4, { mode: 'observer' }),
      member(1, { thread: 'killed' }),
      member(1, { thread: 'paused' }),
      member(1, { isolated: true, mode: 'looking' }),
      member(1, { thread: null, ...DOWN }),
      member(1, { phase: 'synchronization', mode: 'looking' }),
      member(1, { mode: 'looking', phase: 'election' }),
    ].map((each) => glyphOf(each, standing));
    expect(looks).toEqual([
      'follower',
      'leader',
      'observer',
      'down',
      'paused',
      'isolated',
      'down',
      'syncing',
      'looking',
    ]);
  });

  it('never shows a leader without a quorum, whatever the member reports', () => {
    const stale = member(2, { mode: 'leader' });
    expect(isLeadingMember(stale, lost().standing)).toBe(false);
    expect(glyphOf(stale, lost().standing)).toBe('notServing');
    expect(modeLine(stale, key)).toBe('Mode: leader');
  });

  it('shows the mode like zkServer.sh status, and none for a member that serves no clients', () => {
    expect(modeLine(member(1), key)).toBe('Mode: follower');
    expect(modeLine(member(1, { mode: 'looking' }), key)).toBe('glyph.notserving');
    expect(modeLine(member(1, { thread: 'killed' }), key)).toBe('glyph.down');
    expect(modeLine(member(1, { thread: 'paused' }), key)).toBe('glyph.paused');
  });

  it('shows only participating voters as in sync', () => {
    const voters = [
      member(1),
      member(2, { mode: 'leader' }),
      member(4, { role: 'observer', mode: 'observer' }),
      member(1, { isolated: true }),
      member(1, { phase: 'synchronization' }),
      member(1, { thread: 'paused' }),
    ];
    expect(
      voters.map((each) =>
        isInQuorum(each, {
          members: [each, member(2, { mode: 'leader' })],
          standing: { ...standing, cuts: each.isolated ? [{ a: 1, b: 2 }] : [] },
        }),
      ),
    ).toEqual([true, true, false, false, false, false]);
  });

  it('includes a status text of all members for copying', () => {
    expect(statusText(ensemble(), key)).toContain('zk-2 127.0.0.1:2182\nMode: leader\nzxid: 0x700000001\n');
  });
});

it('speaks of no voters while a single server loads its data', () => {
  const members = [member(1, { mode: 'looking', phase: null })];
  const verdict = { kind: 'electing' as const, answering: 1, voters: 1, needed: 1, silent: [] };
  const alone = ensemble({ members, standing: { ...standing, verdict, leader: null } });
  expect(outageSentence(alone, null, english)).toMatch(/^No service: \S+ is not serving\./);
  expect(verdictSentence(verdict, english)).toBe('The server is not serving requests.');
  expect(quorumSentence(alone, translate(en))).toBeNull();
});

it.each([
  ['refused', 'is down'],
  ['closed', 'is down'],
  ['leftOut', 'is not responding'],
] as const)('says of a member that is out as %s that it %s', (reason, words) => {
  const members = [member(1, { condition: { state: 'down', reason, sinceMs: 5_000 } }), member(2)];
  expect(outageSentence({ ...lost(), members }, null, english)).toContain(`zk-1 ${words}.`);
});

it('says that members are down while their addresses are gone, unless the others may be a quorum', () => {
  const verdict = { kind: 'unreachable' as const, silent: [], isUncertain: true as const };
  const withDown = (n: number, reason: ReturnType<typeof member>['reason'] = null) => {
    const conditionOf = (id: number) =>
      id <= n
        ? ({ state: 'down', reason: 'notBack', sinceMs: 1 } as const)
        : ({ state: 'unreachable', reason: 'noWitness', sinceMs: 1 } as const);
    const members = [1, 2, 3].map((id) => member(id, { thread: null, reason, condition: conditionOf(id) }));
    return ensemble({ members, standing: { ...standing, verdict, leader: null } });
  };
  expect(outageSentence(withDown(2), null, english)).toBe(
    'zk-1 and zk-2 are down, zk-3 is not reachable from here. Clients probably cannot read or write.',
  );
  expect([1, 2, 3].map((n) => quorumSentence(withDown(n), translate(en)))).toEqual([
    expect.stringContaining('may still be serving'),
    null,
    null,
  ]);
  const behindEndedTunnels = withDown(3, { code: 'nothingListens', at: 'localhost:2181' });
  expect(quorumSentence(behindEndedTunnels, translate(en))).toContain('may still be serving');
  const refusing = member(1, { ...DOWN, reason: { code: 'nothingListens', at: 'zk-1:2181' } });
  const mixed = { ...withDown(2), members: withDown(2).members.with(0, refusing) };
  expect(quorumSentence(mixed, translate(en))).toBeNull();
});

it('drops the diagnosis that a server does not serve once that server serves', () => {
  const shows = (condition: NonNullable<ReturnType<typeof member>['condition']>): boolean => {
    const one = member(1, { condition });
    const problem = { kind: 'notServing', about: null, step: 'srvr', server: one.address };
    const view = ensemble();
    return hasConnectionProblem({
      ensemble: { ...view, members: [one], client: { ...view.client, problem } },
    } as StreamState);
  };
  expect(shows({ state: 'notServing', reason: 'saysSo', sinceMs: 0 })).toBe(true);
  expect(shows({ state: 'serving', reason: 'answers', sinceMs: 0 })).toBe(false);
});

it('drops the diagnosis that a name of several members does not serve once they have a leader', () => {
  const problem = { kind: 'notServing', about: null, step: 'srvr', server: 'zk-headless:2181' };
  const shows = (more: object): boolean => {
    const view = ensemble();
    return hasConnectionProblem({
      ensemble: { ...view, client: { ...view.client, problem: { ...problem, ...more } } },
    } as StreamState);
  };
  expect([shows({}), shows({ withheldFrom: ['zk-1:2181'] })]).toEqual([false, true]);
});
