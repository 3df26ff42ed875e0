import type { EnsembleView, MemberView } from '@vivarium/contract';
import type { Reason } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { Notifier } from '../../src/health/alerts/notifier.ts';
import type { Collector, Reading } from '../../src/health/engine/collector.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import { memberSilent } from '../../src/health/rules/members/member-silent.ts';
import { noLeader } from '../../src/health/rules/members/no-leader.ts';
import { noSession } from '../../src/health/rules/members/no-session.ts';
import { ensembleFamilies } from '../../src/http/metrics/ensemble-families.ts';
import { ComparedRunner } from './compared-runner.ts';
import { DOWN, judge, member, settingOf, statusOf, UNREACHABLE } from './rule-bench.ts';
import { Scene, staged } from './scene.ts';

const TIMEOUT: Reason = { code: 'noConnection', at: 'zk:2181', withinMs: 2_000 };
const NO_ADDRESS: Reason = { code: 'connectionFailed', at: 'zk:2181', error: 'getaddrinfo ENOTFOUND zk' };

const unreachable = (id: number, reason: Reason = TIMEOUT): MemberView =>
  member(id, { ...UNREACHABLE, reason });
const leader = (followersInSync: number): MemberView => member(1, { figures: { followersInSync } });
const standing = (verdict: object) => ({ standing: { verdict, reasons: [], gapSinceMs: null } });

describe('an ensemble of which no member is reachable', () => {
  const status = statusOf(
    [1, 2, 3].map((id) => unreachable(id)),
    standing({ kind: 'unreachable', isUncertain: true }),
  );

  it('is an urgent finding that claims no outage', () => {
    expect(judge(noLeader, { status }).findings).toMatchObject([
      { level: 'now', text: { en: 'Ensemble status unknown: no member is reachable from Vivarium' } },
    ]);
  });

  it('is one finding, with advice about DNS, if the names do not resolve', () => {
    const problem = { step: 'resolve', server: 'zk:2181', kind: 'noAddress', about: null };
    const unresolved = statusOf([unreachable(1, NO_ADDRESS)], {
      ...standing({ kind: 'unreachable', isUncertain: true }),
      client: { state: 'connecting', problem },
    });
    expect(judge(noLeader, { status: unresolved }).findings[0]?.fix.en).toContain('DNS and VPN');
    expect(judge(noSession, { status: unresolved }).findings).toEqual([]);
  });

  it('has no metrics about its quorum or its writes', () => {
    const families = ensembleFamilies(status as unknown as EnsembleView, 0);
    expect(Object.fromEntries(families.map(({ name, samples }) => [name, samples[0]?.value]))).toMatchObject({
      vivarium_ensemble_observed: 0,
      vivarium_member_observed: 0,
      vivarium_member_up: 0,
      vivarium_member_leader: null,
      vivarium_quorum: null,
      vivarium_writes_blocked: null,
    });
  });

  it('alerts with the text of its finding, and once more if the outage turns out to be real', () => {
    const scene = new Scene({ 'no-leader': { alertAfterMs: 0 } });
    const alerts = new Notifier();
    const sent = [true, true, false, true, false].map((isUnobserved, second) => {
      const { results, view } = scene.at(1_000 * second, {
        findings: [staged('no-leader', undefined, { isUnobserved })],
      });
      return alerts.step(results, view).map(({ alert }) => alert.text.en);
    });
    expect(sent).toEqual([['no-leader'], [], ['no-leader'], [], []]);
  });
});

describe('a member that is not reachable from here', () => {
  it.each([
    ['now', 'nothing else is known', statusOf([member(1), member(2), unreachable(3)])],
    ['now', 'the count of the leader may be older', statusOf([leader(2), member(2), unreachable(3)])],
    [
      'soon',
      'the leader still counts it',
      statusOf([
        leader(2),
        member(2),
        { ...unreachable(3), condition: { state: 'unreachable', reason: 'countedByLeader', sinceMs: 0 } },
      ]),
    ],
    [
      'soon',
      'the others follow it',
      statusOf([unreachable(1), member(2), member(3)], standing({ kind: 'leaderUnseen' })),
    ],
    [
      'now',
      'its followers may not have noticed its end yet',
      statusOf([unreachable(1), member(2), member(3)], standing({ kind: 'leaderUnseen', isUncertain: true })),
    ],
  ])('has the level %s if %s', (level, _, status) => {
    expect(judge(memberSilent, { status }).findings).toMatchObject([
      { level, text: { en: expect.stringMatching(/^zk-\d is not reachable from here$/) } },
    ]);
    expect(judge(noLeader, { status }).findings).toEqual([]);
  });

  it('gets advice about DNS if its name does not resolve', () => {
    const status = statusOf([member(1), member(2), { ...unreachable(3, NO_ADDRESS), address: 'zk:2181' }]);
    const [finding] = judge(memberSilent, { status }).findings;
    expect(finding?.evidence.en).toBe('DNS returned no address for zk.');
    expect(finding?.fix.en).toContain('DNS and VPN');
  });
});

it('reports members that are not polled only if the leader misses one of them', () => {
  const others = [2, 3].map((id) => member(id, { mode: null, isPolled: false }));
  const found = (inSync: number): string[] =>
    judge(memberSilent, { status: statusOf([leader(inSync), ...others]) }).findings.map(
      ({ text }) => text.en,
    );
  expect([found(2), found(1)]).toEqual([[], ['1 follower is not in sync with the leader']]);
});

it.each([
  ['refuses', DOWN, false, 'Clients of these servers cannot read or write.', '无法读写'],
  ['times out', UNREACHABLE, true, 'Vivarium cannot tell whether clients can read and write.', '无法得知'],
] as const)('says what is known about clients if every member %s', (_, fields, isUncertain, en, zh) => {
  for (const ids of [[1], [1, 2, 3]]) {
    const members = ids.map((id) => member(id, fields));
    const status = statusOf(members, standing({ kind: 'unreachable', isUncertain }));
    expect(judge(noLeader, { status }).findings).toMatchObject([
      { consequence: { en, zh: expect.stringContaining(zh) } },
    ]);
  }
});

it.each([
  [5_000, { state: 'down', reason: 'leftOut', sinceMs: 0 }],
  [15_000, { state: 'silent', reason: 'noAnswer', sinceMs: 0 }],
] as const)('reports a frozen member after %i ms if it is %o', (pendingMs, condition) => {
  const frozen = member(3, { condition, reason: { code: 'noAnswer', at: 'zk:2181', withinMs: 5_000 } });
  const value: unknown = statusOf([member(1), member(2), frozen]);
  const latest = <T>({ name }: Collector<T>): Reading<T> => (name === 'status' ? { value: value as T } : {});
  const checks = new ComparedRunner([settingOf(memberSilent)]);
  const found = [0, pendingMs - 1, pendingMs].map((nowMs) => {
    const results = checks.step(latest, nowMs);
    return healthOf({ results, muteOf: () => null, isUnreachable: false }).findings.length;
  });
  expect(found).toEqual([0, 0, 1]);
});
