import { describe, expect, it } from 'vitest';
import { CheckRunner } from '../../../src/health/engine/checks.ts';
import type { Collector } from '../../../src/health/engine/collector.ts';
import type { Rule } from '../../../src/health/engine/rule.ts';
import { type Poll, polls } from '../../../src/health/facts/polls.ts';
import { status } from '../../../src/health/facts/status.ts';
import { RULES } from '../../../src/health/rules/all-rules.ts';
import { reconnectLoop } from '../../../src/health/rules/clients/reconnect-loop.ts';
import { serverRefusals } from '../../../src/health/rules/clients/server-refusals.ts';
import { badVersion } from '../../../src/health/rules/members/bad-version.ts';
import { configDrift } from '../../../src/health/rules/members/config-drift.ts';
import { memberPauses } from '../../../src/health/rules/members/member-pauses.ts';
import { memberSilent } from '../../../src/health/rules/members/member-silent.ts';
import { noLeader } from '../../../src/health/rules/members/no-leader.ts';
import { proxyDown } from '../../../src/health/rules/members/proxy-down.ts';
import { sharedAddress } from '../../../src/health/rules/members/shared-address.ts';
import { slowRequests } from '../../../src/health/rules/members/slow-requests.ts';
import {
  answersOf,
  DOWN,
  judge,
  member,
  metricsOf,
  settingOf,
  statusOf,
  UNREACHABLE,
} from '../rule-bench.ts';
import { staged } from '../scene.ts';

const levels = ({ findings }: ReturnType<typeof judge>) =>
  findings.map(({ level, subject }) => `${level} ${subject.name}`);

function pollsOf(waits: readonly number[], figures = (_at: number) => ({ avg: 2, outstanding: 0 })) {
  const polls = waits.map((waitedMs, index): Poll => {
    const { avg, outstanding } = figures(index);
    const status = { latencyMs: { min: 0, avg, max: 3_005 }, sent: 60 + 10 * index, outstanding };
    return { atMs: 1_000 * index, waitedMs, status };
  });
  return [{ member: member(1), polls }];
}

it('does not advise replacing the data of a member that has merely stopped', () => {
  const status = statusOf([member(1), member(2), member(3, DOWN)]);
  const { findings } = judge(memberSilent, { status });
  expect(findings.map(({ subject, procedure }) => [subject.name, procedure])).toEqual([
    ['10.0.0.3:2181', undefined],
  ]);
});

it('does not call an ensemble unobserved whose members went down before their addresses vanished', () => {
  const condition = { state: 'down', reason: 'notBack', sinceMs: 1 } as const;
  const members = [1, 2, 3].map((id) => member(id, { condition }));
  const standing = { verdict: { kind: 'unreachable', silent: [], isUncertain: true } };
  expect(judge(noLeader, { status: statusOf(members, { standing }) }).findings).toMatchObject([
    {
      text: { en: 'No member is reachable' },
      consequence: { en: expect.stringMatching(/^Clients cannot read or write, unless/) },
    },
  ]);
});

it('does not report the thread that Apache loses on a follower whose leader stops', () => {
  const failed = (id: number) =>
    answersOf(id, {
      0: metricsOf({ unrecoverable_error_count: 0 }),
      30000: metricsOf({ unrecoverable_error_count: 1 }),
    });
  const election = {
    cause: { kind: 'leaderLost' },
    fromLeader: 1,
    toLeader: 2,
    toEpoch: 2,
    endedAtMs: 20_000,
  };
  const found = (id: number, failovers: object[]) =>
    levels(judge(serverRefusals, { status: statusOf(undefined, { failovers }), mntr: [failed(id)] }, 30_000));
  expect(found(3, [election])).toEqual([]);
  expect(found(3, [{ ...election, fromLeader: null }])).toEqual([]);
  expect(found(3, [{ ...election, cause: { kind: 'beforeStart' } }])).toEqual(['soon 10.0.0.3:2181']);
  const ownFault = { ...election, cause: { kind: 'quorumLost', members: [2, 3] } };
  expect(found(3, [ownFault])).toEqual(['soon 10.0.0.3:2181']);
  expect(found(1, [election])).toEqual(['soon 10.0.0.1:2181']);
  expect(found(3, [{ ...election, endedAtMs: -600_000 }])).toEqual(['soon 10.0.0.3:2181']);
});

it('blames the pause of a member for reconnecting clients, and not jute.maxbuffer', () => {
  const traffic = [{ alias: 'a', host: '10.0.0.9', member: member(1), connections: 4 }];
  const fixWith = (waits: readonly number[]) =>
    judge(reconnectLoop, { status: statusOf(), traffic, polls: pollsOf(waits) }).findings[0]?.fix.en;
  expect(fixWith([2, 3_000, 2])).toMatch(/^Clients disconnect from a member that pauses/);
  expect(fixWith([2, 2, 2])).toContain('jute.maxbuffer');
});

describe('member-pauses', () => {
  const pauses = (cnt: number, sum: number, max: number) =>
    metricsOf({ cnt_jvm_pause_time_ms: cnt, sum_jvm_pause_time_ms: sum, max_jvm_pause_time_ms: max });
  const monitored = (sum: number, max: number, before = pauses(8, 3, 2)) =>
    judge(memberPauses, {
      polls: pollsOf([]),
      mntr: [answersOf(1, { 0: before, 15000: pauses(27, sum, max) })],
    });

  it('reports long pauses, but not the short delays of a busy machine or an old pause', () => {
    expect(monitored(5_583, 2_995).findings).toMatchObject([{ level: 'now', value: 37 }]);
    expect(monitored(2_400, 300).passed).toHaveLength(1);
    expect(monitored(9_050, 9_000, pauses(8, 9_000, 9_000)).passed).toHaveLength(1);
  });

  it('uses late answers if the pause monitor is off, and otherwise names the setting', () => {
    const late = (...waits: number[]) =>
      judge(memberPauses, { polls: pollsOf(waits), mntr: [answersOf(1, { 0: pauses(0, 0, 0) })] });
    expect(levels(late(2, 2_400, 3, 2, 1_900, 2))).toEqual(['now 10.0.0.1:2181']);
    expect(levels(late(2, 2_000, 2_000, 2))).toEqual([]);
    expect(levels(late(2, 4_500, 2))).toEqual(['soon 10.0.0.1:2181']);
    expect(late(1_200, 1_500, 1_300, 1_600, 1_200).unchecked).toMatchObject([
      { setting: 'jvm.pause.monitor=true' },
    ]);
  });

  it('gives one piece of advice if all members answer late, because the network may be the cause', () => {
    const polls = [1, 2, 3].map((id) => ({ ...pollsOf([2, 6_000, 2])[0], member: member(id) }));
    expect(judge(memberPauses, { polls }).findings).toMatchObject([
      { level: 'advice', subject: { kind: 'ensemble' }, value: 5_998 },
    ]);
  });
});

it('reports slow requests from srvr alone, but not a high average from the past', () => {
  const waits = [1, 1, 1, 1, 1, 1];
  const rising = pollsOf(waits, (at) => ({ avg: 260 + 100 * at, outstanding: 5 }));
  expect(judge(slowRequests, { polls: rising }).findings).toMatchObject([{ value: 1_359 }]);
  const falling = pollsOf(waits, (at) => ({ avg: 60_000 / (60 + 10 * at), outstanding: 1 }));
  expect(levels(judge(slowRequests, { polls: falling }))).toEqual([]);
});

it('names the member whose settings or heap differ, even if it leads', () => {
  const conf = (id: number, tickTime: string) =>
    answersOf(id, { 0: new Map(Object.entries({ tickTime, serverId: `${id}`, maxClientCnxns: '60' })) });
  const envi = (id: number, heap: string) =>
    answersOf(id, {
      0: new Map(Object.entries({ 'zookeeper.version': '3.9.6-a355', 'os.memory.max': heap })),
    });
  const { findings } = judge(configDrift, {
    status: statusOf(),
    conf: [conf(1, '3000'), conf(2, '2000'), conf(3, '2000')],
    envi: [envi(1, '989MB'), envi(2, '1024MB'), envi(3, '247MB')],
  });
  expect(findings).toMatchObject([
    {
      level: 'soon',
      subject: { member: 1 },
      evidence: { en: 'tickTime is 3000 on this member but 2000 on zk-2, zk-3.' },
    },
    {
      level: 'soon',
      subject: { member: 3 },
      evidence: { en: expect.stringMatching(/^heap is 247.* but 989/) },
    },
  ]);
});

it('judges the releases of Apache, and no other servers', () => {
  const running = (...versions: string[]) =>
    judge(badVersion, { status: statusOf(versions.map((version, index) => member(index + 1, { version }))) });
  expect(levels(running('3.6.4--d652', '3.9.7-a355', '3.9.7-a355'))).toEqual(['soon 10.0.0.1:2181']);
  expect(levels(running('3.9.3-c266', '3.9.3-c266'))).toEqual(['soon 10.0.0.1:2181,10.0.0.2:2181']);
  expect(levels(running('3.4.14-4c25'))).toEqual(['advice 10.0.0.1:2181']);
  expect(running('3.8.4-9316').findings[0]?.evidence.en).toContain('CVE-2026-24281, CVE-2026-24308.');
  for (const release of ['3.8.7', '3.9.6'])
    expect(running(release).findings).toMatchObject([
      {
        evidence: { en: expect.stringMatching(/by CVE-2026-115448, .*100235\./) },
        fix: { en: expect.stringMatching(/As of 2026-12, .* is 3.10.0 \(3.9.7/) },
      },
    ]);
  expect(running('3.8.8').passed).toMatchObject([{ summary: { en: '3.8.8 (known issues as of 2026-12)' } }]);
  expect(running('3.9.5-vivarium-0.1.0', '3.9.7-a355').passed).toHaveLength(1);
  expect(running('ClickHouse Keeper v25.8.1').unchecked).toHaveLength(1);
});

it('reports a proxy that is down, and an address of several servers', () => {
  const failure = { code: 'proxyFailed', at: '127.0.0.1:1080', fault: 'down' };
  expect(levels(judge(proxyDown, { proxy: { connectString: 'zk:2181', failure } }))).toEqual(['now zk:2181']);
  const status = statusOf([member(1, { isShared: true })]);
  expect(levels(judge(sharedAddress, { status }))).toEqual(['advice 10.0.0.1:2181']);
});

it('does not advise starting members if all run without a quorum', () => {
  const members = [1, 2, 3].map((id) => member(id, { mode: 'looking' }));
  const standing = { verdict: { kind: 'noQuorum', answering: 1, needed: 2 }, reasons: [] };
  const { findings } = judge(noLeader, { status: statusOf(members, { standing }) });
  expect(findings[0]?.fix.en).toContain('Cannot open channel');
});

describe('a member that falls silent', () => {
  /** Returns the state of the finding after each of these readings, which are two hours apart. */
  function course(rule: Rule, ...readings: ReadonlyMap<unknown, unknown>[]): string[] {
    const checks = new CheckRunner([settingOf(rule)], 0);
    return readings.map((facts, index) => {
      const latest = <T>(collector: Collector<T>) => ({ value: (facts.get(collector) ?? []) as T });
      const check = checks.step(latest, index * 7_200_000)[0]?.checks[0];
      return check === undefined ? 'ended' : check.isUnconfirmed ? 'kept' : 'found';
    });
  }
  const asking = RULES.filter(({ isOutage, needs }) => !isOutage && !('serverLogs' in needs));

  it.each(asking)('keeps its finding even if $id overlooks the silence', (rule) => {
    for (const silence of [DOWN, { thread: 'killed' }, UNREACHABLE] as const) {
      const check: Rule['check'] = (_, { nowMs }) => ({ findings: nowMs === 0 ? [staged(rule.id, 1)] : [] });
      const readings = [{}, silence, {}].map(
        (own) => new Map([[status, statusOf([member(1, own), member(2, silence)])]]),
      );
      expect(course({ ...rule, pendingMs: 0, check }, ...readings)).toEqual(['found', 'kept', 'ended']);
    }
  });

  it('keeps its pauses from the first failed poll until it answers promptly', () => {
    const timedOut = [{ member: member(1), polls: [{ atMs: 0, waitedMs: 2_000, status: null }] }];
    const readings = [pollsOf([2, 2_400, 3, 1_900, 2]), timedOut, pollsOf([]), pollsOf([2, 2])].map((each) =>
      new Map().set(status, statusOf()).set(polls, each),
    );
    expect(course(memberPauses, ...readings)).toEqual(['found', 'kept', 'kept', 'ended']);
  });
});
