import type { Finding, HealthVerdict, MemberView, StandingView, TxnBucket } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { type CardFacts, cardState } from '../../src/health/ensemble-card.ts';
import { conditionOf, DOWN } from './rule-bench.ts';

const NOW = 1_000_000_000;
const MIN = 60_000;
const member = (name: string, part: Partial<MemberView> = {}): MemberView =>
  ({
    name,
    mode: 'follower',
    role: 'voter',
    lagTxns: 0,
    version: '3.9.6-a355171, built on 2026-09-03 19:29 UTC',
    connections: 10,
    polledAtMs: NOW - 1_000,
    uptimeMs: 60 * MIN,
    condition: conditionOf(part),
    ...part,
  }) as MemberView;
const three = [member('a', { mode: 'leader' }), member('b'), member('c')];
const led: StandingView['verdict'] = {
  kind: 'led',
  leader: 1,
  leaderName: 'a',
  inStep: 3,
  voters: 3,
  needed: 2,
  silent: [],
};
const health = (
  state: HealthVerdict['state'],
  ...findings: Partial<Finding>[]
): Pick<CardFacts, 'health'> => ({
  health: {
    verdict: { state } as HealthVerdict,
    findings: findings.map((each) => ({ mute: null, sinceMs: NOW - MIN, ...each }) as Finding),
  },
});

function cardOf(
  verdict: StandingView['verdict'],
  members: MemberView[],
  rest: Partial<CardFacts> & { readonly gapSinceMs?: number } = {},
) {
  const standing = { verdict, gapSinceMs: rest.gapSinceMs ?? null } as StandingView;
  return cardState({
    nowMs: NOW,
    ensemble: { members, standing, failovers: [] },
    txnBuckets: [],
    alerts: [],
    ...health('healthy'),
    ...rest,
  });
}

describe('the state of an ensemble in the list of all', () => {
  it('is healthy since the most recent start of a member', () => {
    const members = [...three.slice(0, 2), member('c', { uptimeMs: 5 * MIN })];
    expect(cardOf(led, members)).toMatchObject({
      state: 'well',
      sinceMs: NOW - 1_000 - 5 * MIN,
      leader: 'a',
      connections: 30,
      versions: ['3.9.6'],
    });
  });

  it('has no quorum since writes stopped', () => {
    const lost: StandingView['verdict'] = {
      kind: 'noQuorum',
      answering: 1,
      voters: 3,
      needed: 2,
      silent: [],
    };
    const card = cardOf(lost, three, { gapSinceMs: NOW - 3 * MIN });
    expect([card.state, card.sinceMs, card.leader, card.lag]).toEqual([
      'noQuorum',
      NOW - 3 * MIN,
      null,
      null,
    ]);
  });

  it('is unknown after 20 s without any answer', () => {
    const silent = (agoMs: number) => three.map((each) => ({ ...each, polledAtMs: NOW - agoMs }));
    const state = (agoMs: number) => cardOf({ kind: 'unreachable', silent: [] }, silent(agoMs)).state;
    expect([state(10_000), state(21_000)]).toEqual(['attention', 'unknown']);
  });

  it('follows the findings that are not muted, and needs attention while a member may be down', () => {
    const lag = {
      rule: 'lag',
      level: 'now',
      subject: { kind: 'member', name: 'b:2181', label: 'b' },
    } as const;
    expect(cardOf(led, three, health('now', lag))).toMatchObject({
      state: 'attention',
      sinceMs: NOW - MIN,
      members: [{ isBehind: false }, { isBehind: true }, { isBehind: false }],
    });
    const mute = { reason: 'known', who: 'ann', atMs: 0, untilMs: NOW + MIN };
    expect(cardOf(led, three, health('healthy', { ...lag, mute })).state).toBe('well');
    expect(cardOf(led, [...three, member('d', DOWN)], health('checking')).state).toBe('attention');
    expect(cardOf(led, three, health('soon', { rule: 'certificate', level: 'soon' })).state).toBe('soon');
  });

  it('names the voter that is furthest behind, and not an observer', () => {
    const members = [...three, member('d', { lagTxns: 40 }), member('o', { role: 'observer', lagTxns: 900 })];
    expect(cardOf(led, members).lag).toEqual({ member: 'd', txns: 40 });
  });

  it('counts the writes of the last ten seconds', () => {
    const txnBuckets = [0, 1, 2].map(
      (at): TxnBucket => ({ atMs: NOW + at * 1_000, spanMs: 1_000, txns: 7, zxid: null }),
    );
    expect(cardOf(led, three, { txnBuckets }).writesPerSecond).toBe(7);
    expect(cardOf(led, three).writesPerSecond).toBeNull();
  });
});
