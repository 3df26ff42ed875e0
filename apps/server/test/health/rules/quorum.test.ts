import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import type { MemberView } from '@vivarium/contract';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CheckRunner } from '../../../src/health/engine/checks.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import type { FactLookup } from '../../../src/health/engine/rule-run.ts';
import { explainLines } from '../../../src/health/explain-lines.ts';
import { electionPorts } from '../../../src/health/facts/election-ports.ts';
import { joinAttempts } from '../../../src/health/facts/join-attempts.ts';
import { stalledQueues } from '../../../src/health/facts/stalled-queues.ts';
import { status } from '../../../src/health/facts/status.ts';
import { memberSilent } from '../../../src/health/rules/members/member-silent.ts';
import { heapUse } from '../../../src/health/rules/memory/heap-use.ts';
import { joinLoop } from '../../../src/health/rules/quorum/join-loop.ts';
import { memberIdentity } from '../../../src/health/rules/quorum/member-identity.ts';
import { nextElection } from '../../../src/health/rules/quorum/next-election.ts';
import { stalledWrites } from '../../../src/health/rules/quorum/stalled-writes.ts';
import { lastError } from '../../../src/health/rules/unexplained/last-error.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import {
  answersOf,
  DOWN,
  judge,
  member,
  metricsOf,
  readOnce,
  settingOf,
  statusOf,
  UNREACHABLE,
} from '../rule-bench.ts';

const NOW_MS = Date.parse('2026-03-04T10:01:00Z');
const entry = (second: number, level: string, message: string, ...trace: string[]): string =>
  [`2026-03-04 10:00:${`${second}`.padStart(2, '0')},000Z - ${level} - ${message}`, ...trace].join('\n');
const logOf = (writer: MemberView | null, ...entries: string[]) => ({
  ...readLogText(entries.join('\n'))[0],
  path: 'zk.log',
  member: writer,
});
const textsOf = ({ findings }: ReturnType<typeof judge>): string[] => findings.map(({ text }) => text.en);
const pairs = (values: Record<string, string | number>) =>
  new Map(Object.entries(values).map(([name, value]) => [name, `${value}`]));
const STOPPED = member(3, { ...DOWN, mode: null });
const OUT = member(3, { mode: 'looking' });
const having = (third: MemberView) => statusOf([member(1), member(2), third]);

describe('last-error', () => {
  const FATAL = entry(
    1,
    'ERROR',
    'Unexpected exception, exiting abnormally',
    'a.NovelException: session 0x100000a2b3c0001',
  );
  const check = (third: MemberView, ...serverLogs: object[]) =>
    judge(lastError, { status: having(third), serverLogs }, NOW_MS);

  it('quotes an unknown fatal entry of a member that is down, without its session id', () => {
    const { findings } = check(STOPPED, logOf(STOPPED, FATAL));
    expect(findings).toMatchObject([{ subject: { name: STOPPED.address } }]);
    expect(findings[0]?.evidence.en).toMatch(/NovelException: session$/);
    expect(check(member(3), logOf(member(3), FATAL)).findings).toEqual([]);
  });

  it('quotes the most repeated warning of a member that runs, but not of one that was killed', () => {
    const warnings = [1, 2, 3].map((second) => entry(second, 'WARN', 'Something odd'));
    expect(check(OUT, logOf(OUT, ...warnings)).findings[0]?.evidence.en).toMatch(/3 times.*Something odd/);
    expect(check(STOPPED, logOf(STOPPED, ...warnings))).toMatchObject({ findings: [], passed: [] });
  });

  it('does not pass without the log, and ignores an older file of the member', () => {
    expect(check(STOPPED)).toMatchObject({ passed: [], unchecked: [{ setting: '--server-log FILE' }] });
    expect(check(STOPPED, logOf(STOPPED, entry(9, 'INFO', 'Later')), logOf(STOPPED, FATAL)).findings).toEqual(
      [],
    );
  });

  it('reports members that fail for the same reason once, each as a unit', () => {
    const out = [2, 3].map((id) => member(id, { mode: 'looking' }));
    const serverLogs = out.map((each) =>
      logOf(each, entry(1, 'ERROR', 'Failed to verify host address: 10.0.0.1')),
    );
    const health = judge(lastError, { status: statusOf(out), serverLogs });
    expect(textsOf(health)).toEqual([
      'zk-2, zk-3 are not serving requests; on each, TLS between members is failing',
    ]);
    expect(health.findings[0]?.units).toEqual(['zk-2', 'zk-3']);
  });

  it.each([1, 2])('allows that an unreachable member is among %i counted followers', (followersInSync) => {
    const leader = member(1, { mode: 'leader', figures: { followersInSync } });
    const hidden = member(2, UNREACHABLE);
    const unpolled = member(3, { mode: null, isPolled: false });
    const facts = { status: statusOf([leader, hidden, unpolled]), serverLogs: [logOf(unpolled, FATAL)] };
    expect(judge(lastError, facts, NOW_MS).findings).toHaveLength(2 - followersInSync);
  });

  describe.each([[[3]], [[2, 3]]])('if the members %j are not polled', (ids) => {
    const unpolled = ids.map((id) => member(id, { mode: null, isPolled: false, address: '' }));
    const factsOf = (entries: string[], figures = {}, age = {}) => {
      const polled = [member(1, { mode: 'leader', figures }), member(2)].filter(
        ({ id }) => !ids.includes(id),
      );
      const serverLogs =
        entries.length === 0 ? [] : unpolled.map((each) => ({ ...logOf(each, ...entries), ...age }));
      return { status: statusOf([...polled, ...unpolled]), serverLogs };
    };
    const withLogs = (...given: Parameters<typeof factsOf>) => judge(lastError, factsOf(...given), NOW_MS);

    it.each([FATAL, `${FATAL}: myid file is missing`])('names each for its fatal entry %#', (fatal) => {
      const names = withLogs([fatal]).findings.flatMap(({ subject }) => subject.name.split(','));
      expect(names).toEqual(unpolled.map(({ name }) => name));
    });

    it('ends the finding when the log shows that they serve again', () => {
      const checks = new CheckRunner([settingOf(lastError)], 0);
      const served = entry(9, 'INFO', 'Peer state changed: following - broadcast');
      const counts = [factsOf([FATAL]), factsOf([FATAL, served])].map((facts, index) => {
        const latest = (collector: unknown) => ({
          value: collector === status ? facts.status : facts.serverLogs,
        });
        return checks.step(latest as FactLookup, NOW_MS + index * 60_000)[0]?.checks.length;
      });
      expect(counts).toEqual([ids.length, 0]);
    });

    it.each(ids.map((_, index) => index + 1))(
      'explains that the leader misses %i only by as many crashes',
      (n) => {
        const crashed = `${FATAL}: myid file is missing`;
        for (let crashes = 1; crashes <= n; crashes += 1) {
          const facts = factsOf([crashed], { followersInSync: 2 - n });
          const latest = (collector: unknown) => ({
            value: collector === status ? facts.status : facts.serverLogs.slice(0, crashes),
          });
          const checks = new CheckRunner([settingOf(lastError), settingOf(memberSilent)], 0);
          checks.step(latest as FactLookup, NOW_MS);
          const results = checks.step(latest as FactLookup, NOW_MS + 60_000);
          const { findings } = healthOf({ results, muteOf: () => null, isUnreachable: false });
          const missed = findings.filter(({ rule }) => rule === 'member-silent');
          expect(missed.map(({ symptomOf }) => symptomOf !== undefined)).toEqual([crashes === n]);
        }
      },
    );

    it('quotes the fatal entry of a log that may be an old copy, without blaming them', () => {
      const { findings, unchecked } = withLogs([FATAL], {}, { isStale: true });
      expect(findings).toEqual([]);
      const reasons = unchecked.flatMap(({ gaps = [] }) => gaps.map(({ reason }) => reason.en));
      for (const { name } of unpolled)
        expect(reasons).toContainEqual(expect.stringMatching(`^${name} may have restarted.*NovelException`));
    });

    it('believes a log that may be an old copy only if the leader misses them all', () => {
      const age = { isStale: true };
      expect(withLogs([FATAL], {}, age)).toMatchObject({ findings: [], passed: [] });
      expect(withLogs([FATAL], { followersInSync: 3 - ids.length }, age).findings).toEqual([]);
      expect(withLogs([FATAL], { followersInSync: 2 - ids.length }, age).findings).toHaveLength(ids.length);
    });

    it('neither passes nor blames them for a log that does not show its writer', () => {
      const health = judge(lastError, { ...factsOf([]), serverLogs: [logOf(null, FATAL)] }, NOW_MS);
      expect(health).toMatchObject({ findings: [], unchecked: [{ gaps: [{ code: 'notPolled' }] }] });
    });

    it.each([0, 1, 5])('neither passes nor blames them for %i warnings', (length) => {
      const warnings = Array.from({ length }, (_, second) => entry(second, 'WARN', 'Something odd'));
      expect(withLogs(warnings)).toMatchObject({
        findings: [],
        unchecked: [{ gaps: [{ code: 'notPolled' }] }],
      });
    });

    it('ignores their logs while the leader counts all followers', () => {
      expect(withLogs([FATAL], { followersInSync: 2 })).toMatchObject({ findings: [], unchecked: [] });
    });
  });

  it('explains pasted lines', () => {
    const text = entry(
      1,
      'ERROR',
      'Invalid config, exiting abnormally',
      'a.ConfigException: myid file is missing',
    );
    expect(explainLines(text).causes).toMatchObject([
      { rule: 'last-error', text: { zh: expect.stringContaining('myid') } },
    ]);
  });
});

describe('join-loop', () => {
  const conf = [answersOf(1, { 0: pairs({ initLimit: 5, tickTime: 2_000 }) })];
  const loss = (second: number, method: string): string =>
    entry(
      second,
      'WARN',
      'Exception when following the leader',
      'java.io.EOFException',
      `\tat a.Learner.${method}(Learner.java:1)`,
    );
  const copies = (seconds: number, ...starts: number[]): string[] =>
    starts.flatMap((at) => [
      entry(at, 'INFO', 'Getting a snapshot from leader 0x5'),
      loss(at + seconds, 'syncWithLeader'),
    ]);
  const check = (...entries: string[]) =>
    textsOf(judge(joinLoop, { status: having(OUT), conf, serverLogs: [logOf(OUT, ...entries)] }, NOW_MS));

  it.each(['connectToLeader', 'registerWithLeader', 'syncWithLeader'])(
    'points to the network and not to TLS when attempts time out in %s',
    (method) => {
      const timeouts = [1, 12].map((second) =>
        loss(second, method).replace(
          'java.io.EOFException',
          'java.net.SocketTimeoutException: Read timed out',
        ),
      );
      const facts = { status: having(OUT), conf, serverLogs: [logOf(OUT, ...timeouts)] };
      const [finding] = judge(joinLoop, facts, NOW_MS).findings;
      expect(finding?.fix.en).toMatch(/firewall/);
      expect(`${finding?.text.en} ${finding?.fix.en}`).not.toMatch(/TLS|connection closes/);
    },
  );

  it('names the step at which two attempts in a row have failed', () => {
    expect(check(...copies(10, 0, 20))).toEqual([expect.stringContaining('initLimit')]);
    expect(check(...copies(1, 0, 20))).toEqual([expect.stringContaining('sync is interrupted')]);
    expect(check(loss(1, 'connectToLeader'), loss(9, 'connectToLeader'))).toEqual([
      expect.stringContaining('quorum port'),
    ]);
    expect(check(...copies(10, 0))).toEqual([]);
    expect(
      check(...copies(10, 0, 20), entry(40, 'INFO', 'Peer state changed: following - broadcast')),
    ).toEqual([]);
  });

  it('reports a follower that loses the same leader, but not the losses of elections', () => {
    const serverLogs = [logOf(member(3), ...[1, 20, 40].map((second) => loss(second, 'readPacket')))];
    const ledFor = (ms: number) => {
      const mntr = [answersOf(1, { 0: metricsOf({ leader_uptime: ms }) })];
      return textsOf(judge(joinLoop, { status: statusOf(), mntr, serverLogs }, NOW_MS));
    };
    expect(ledFor(3_600_000)).toEqual([expect.stringContaining('keeps disconnecting from the leader')]);
    expect(ledFor(15_000)).toEqual([]);
  });

  it.each([
    ['a snapshot every 10 s', [7, 8, 9], [0, 0, 0], ['initLimit']],
    ['many short attempts', [7, 30, 60], [0, 0, 0], ['keeps failing to join the leader']],
    ['one long copy', [7, 8, 8], [0, 0, 0], []],
    ['one copy and the tap', [7, 8, 9], [0, 0, 1], []],
  ])("judges %s from the leader's counters", async (_, snapshots, observers, words) => {
    let mntr: object[] = [];
    const follow = (collector: object) => () => ({ value: collector === status ? having(OUT) : mntr });
    const reader = joinAttempts.open(...([{}, follow] as unknown as Parameters<typeof joinAttempts.open>));
    let attempts: unknown;
    for (const [index, snap_count] of snapshots.entries()) {
      const metrics = metricsOf({ snap_count, diff_count: 2, synced_observers: observers[index] ?? 0 });
      mntr = [answersOf(1, { [index * 10_000]: metrics })];
      attempts = (await readOnce(reader, { nowMs: index * 10_000, pace: 'hurried' })).value;
    }
    const texts = textsOf(
      judge(joinLoop, { status: having(OUT), conf, serverLogs: [], joinAttempts: attempts }),
    );
    expect(texts).toEqual(words.map((word) => expect.stringContaining(word)));
  });
});

describe('next-election', () => {
  const voters = (hostOf: (id: number) => string) =>
    [1, 2, 3].map((id) =>
      member(id, { address: `${hostOf(id)}:218${id}`, server: id, version: '3.9.6', uptimeMs: 9e6 }),
    );
  const [LOCAL, REMOTE] = [voters(() => '127.0.0.1'), voters((id) => `10.0.0.${id}`)];
  const check = (members: MemberView[], states: string[], ...serverLogs: object[]) => {
    const electionPorts = members.map(({ address }, index) => ({
      address,
      at: 'zk:3888',
      state: states[index],
    }));
    return judge(nextElection, { status: statusOf(members), electionPorts, serverLogs }, NOW_MS);
  };

  it('raises an alarm for one refusing port only if no firewall can lie in between', () => {
    expect(check(LOCAL, ['open', 'open', 'refused']).findings).toMatchObject([{ level: 'soon' }]);
    expect(check(REMOTE, ['open', 'open', 'refused']).findings).toMatchObject([{ level: 'advice' }]);
    expect(check(REMOTE, ['open', 'open', 'open']).passed).toHaveLength(1);
  });

  it.each(['refused', 'silent', 'elsewhere'])('neither passes nor reports if all ports are %s', (state) => {
    expect(check(LOCAL, [state, state, state])).toMatchObject({ findings: [], passed: [] });
  });

  it("believes the members' logs from behind a firewall", () => {
    const silent = ['silent', 'silent', 'silent'];
    const own = logOf(REMOTE[2]!, entry(1, 'INFO', 'My election bind port: zk3/127.0.1.1:3888'));
    expect(textsOf(check(REMOTE, silent, own))).toEqual([expect.stringContaining('zk-3 accepts only local')]);
    const peer = logOf(
      REMOTE[0]!,
      entry(1, 'WARN', 'Cannot open channel to 3 at election address /10.0.0.3:3888'),
    );
    expect(textsOf(check(REMOTE, silent, peer))).toEqual([
      'zk-1 cannot connect to the election port on zk-3',
    ]);
    const restarted = REMOTE.map((each) => ({ ...each, uptimeMs: 50_000 }));
    expect(check(restarted, silent, peer).findings).toEqual([]);
  });

  it('reports a follower that could not open its quorum port, until it restarts', () => {
    const failed = entry(1, 'ERROR', "Couldn't bind to /10.0.0.9:2888");
    const textsAfter = (...entries: string[]) =>
      textsOf(check(REMOTE, ['open', 'open', 'open'], logOf(REMOTE[2]!, ...entries)));
    expect(textsAfter(failed)).toEqual([expect.stringContaining('zk-3 cannot become leader')]);
    expect(textsAfter(failed, entry(2, 'INFO', 'Reading configuration from: zoo.cfg'))).toEqual([]);
  });

  it('connects once to an open port, and never to a host that it reaches by another way', async () => {
    let connections = 0;
    const [open, closed] = [0, 1].map(() =>
      createServer((socket) => socket.end(() => (connections += 1))).listen(0, '127.0.0.1'),
    );
    await Promise.all([once(open!, 'listening'), once(closed!, 'listening')]);
    const [openPort, closedPort] = [open, closed].map((server) => (server!.address() as AddressInfo).port);
    await once(closed!.close(), 'close');
    onTestFinished(() => void open!.close());
    const lines = pairs({
      'server.1': `127.0.0.1:1:${openPort}:participant`,
      'server.2': `127.0.0.1:2:${closedPort}:participant`,
      'server.3': `zk3:3:${openPort}:participant`,
    });
    const clients = { route: {}, addressesOf: async (host: string) => [{ address: host }] };
    // Like the AdminServer, the members print no server lines.
    const data = Buffer.from([...lines].map((line) => line.join('=')).join('\n'));
    const client = () => ({ getConfig: async () => ({ data }) });
    const source = {
      status: { viewModel: { view: () => ({ members: LOCAL }) } },
      writer: { clients, client },
    };
    const follow = () => () => ({ value: [1, 2].map((id) => answersOf(id, { 0: pairs({ serverId: id }) })) });
    const reader = electionPorts.open(
      ...([{ source }, follow] as unknown as Parameters<typeof electionPorts.open>),
    );
    for (const nowMs of [0, 60_000]) {
      const { value } = await readOnce(reader, { nowMs, pace: 'hurried' });
      expect(value?.map(({ state }) => state)).toEqual(['open', 'refused', 'elsewhere']);
      await expect.poll(() => connections).toBe(1);
    }
  });
});

describe('member-identity', () => {
  const check = (serverId: number, ...hosts: string[]) => {
    const lines = Object.fromEntries(
      hosts.map((host, index) => [`server.${index + 1}`, `${host}:2888:3888:participant`]),
    );
    const conf = [answersOf(1, { 0: pairs({ serverId, ...lines }) })];
    return textsOf(judge(memberIdentity, { status: statusOf(), conf, serverLogs: [] }));
  };

  it('reports server lines that lead to the wrong machine', () => {
    expect(check(1, '0.0.0.0', '10.0.0.2', '10.0.0.3')).toEqual([]);
    expect(check(1, '10.0.0.1', '0.0.0.0', '10.0.0.3')).toEqual(['zk-1 mistakes itself for server 2']);
    expect(check(1, '10.0.0.1', '10.0.0.3', '10.0.0.3')).toEqual([
      expect.stringContaining('2 and 3 at the same'),
    ]);
    expect(check(2, '10.0.0.1', '10.0.0.2', '10.0.0.3')).toEqual(['zk-1 has another member’s myid']);
  });

  it('reports a member that is out with the myid of another', () => {
    const conf = [answersOf(2, { 0: pairs({ serverId: 2 }) })];
    const serverLogs = [logOf(OUT, entry(1, 'INFO', '[myid:2] starting'))];
    expect(textsOf(judge(memberIdentity, { status: having(OUT), conf, serverLogs }))).toEqual([
      'Multiple members have myid 2',
    ]);
  });
});

describe('heap-use', () => {
  const check = (watches: number[], { znodes = 10, freeMb = 10 } = {}) => {
    const heap = { 'os.memory.max': '100MB', 'os.memory.total': '100MB', 'os.memory.free': `${freeMb}MB` };
    const answers = watches.map((watch_count, index) => [
      index * 10_000,
      metricsOf({ watch_count, znode_count: znodes }),
    ]);
    const connection = (received: number) => [
      { address: '10.0.0.66:1', session: 1n, received, lastOp: 'EXIS' },
    ];
    return judge(heapUse, {
      envi: [answersOf(1, { 0: pairs({ 'zookeeper.version': '3.9.6', ...heap }) })],
      mntr: [answersOf(1, Object.fromEntries(answers))],
      cons: [answersOf(1, { 0: connection(0), 20000: connection(1_000) })],
    }).findings;
  };

  it('reports growing watches with their client, and many steady ones as advice', () => {
    expect(check([130_000, 130_500, 131_000])).toMatchObject([
      { level: 'soon', evidence: { en: expect.stringContaining('10.0.0.66') } },
    ]);
    expect(check([130_000, 130_500, 130_400])).toEqual([]);
    expect(check([250_000, 250_000, 250_000])).toMatchObject([{ level: 'advice' }]);
  });

  it('ignores few watches that grow, and watches that need less than estimated', () => {
    expect(check([1_000, 2_000, 3_000])).toEqual([]);
    expect(check([900_000, 900_500, 901_000], { freeMb: 90 })).toEqual([]);
  });

  it('reports a tree that fills the heap', () => {
    expect(check([0], { znodes: 300_000 })).toMatchObject([
      { text: { en: 'The tree is filling the heap on zk-1' } },
    ]);
  });
});

it.each([
  ['a queue that grows at the same zxid', [1, 3, 6], ['5', '5', '5'], 1],
  ['a queue that grows while writes are committed', [1, 3, 6], ['5', '6', '7'], 0],
  ['a queue of reads that also shrinks', [5, 2, 9], ['5', '5', '5'], 0],
  ['a counter that is stuck on an idle member', [4, 4, 4], ['5', '5', '5'], 0],
])('stalled-writes judges %s', async (_, waiting, zxids, findings) => {
  let now = statusOf();
  const follow = () => () => ({ value: now });
  const reader = stalledQueues.open(...([{}, follow] as unknown as Parameters<typeof stalledQueues.open>));
  let queues: unknown;
  for (const [index, outstanding] of waiting.entries()) {
    now = statusOf([member(1, { outstanding, zxid: `0x${zxids[index]}` })]);
    queues = (await readOnce(reader, { nowMs: index * 7_000, pace: 'hurried' })).value;
  }
  expect(judge(stalledWrites, { status: now, stalledQueues: queues }, 14_000).findings).toHaveLength(
    findings,
  );
});
