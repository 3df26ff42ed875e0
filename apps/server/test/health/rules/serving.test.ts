// @module-tag ci
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { isWindows } from '@vivarium/platform';
import { HOUR_MS } from '@vivarium/timeline';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { FactLookup } from '../../../src/health/engine/rule-run.ts';
import { status } from '../../../src/health/facts/status.ts';
import { LOG_RULES } from '../../../src/health/rules/logs/list.ts';
import { repeatedElections } from '../../../src/health/rules/logs/repeated-elections.ts';
import { repeatedWarning } from '../../../src/health/rules/unexplained/repeated-warning.ts';
import { FollowedLog } from '../../../src/source/server-logs/followed-log.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import type { LogReport } from '../../../src/source/server-logs/member-log.ts';
import { ComparedRunner } from '../compared-runner.ts';
import { judge, member, settingOf, statusOf } from '../rule-bench.ts';

const START = ['INFO Using config: zoo.cfg', 'INFO Reading configuration from: zoo.cfg'];
const ELECTS = 'INFO New election. My id = 1, proposed zxid=0x100000007';
const SERVES = 'INFO Peer state changed: following - broadcast';

/** Returns a log that Apache wrote in the drill of that name, without its lines about the machine. */
const recorded = (name: string): string =>
  gunzipSync(readFileSync(new URL(`../apache-logs/${name}.log.gz`, import.meta.url))).toString();

const entry = (atMs: number, text: string): string =>
  `${new Date(atMs).toISOString().replace('T', ' ').slice(0, -1)} ${text}`;

function repeated(times: number, everyMs: number, texts: (n: number) => string[]): string {
  const round = (n: number) => texts(n).map((text) => entry(Date.UTC(2026, 0, 9) + n * everyMs, text));
  return Array.from({ length: times }, (_, n) => round(n).join('\n')).join('\n');
}

const warnedAt = (seconds: readonly number[]): string =>
  seconds.map((at) => entry(Date.UTC(2026, 0, 9) + 1_000 * at, 'WARN Too busy to snap, skipping')).join('\n');

function alarmsOf(report: LogReport, nowMs: number): string[] {
  const facts = {
    status: statusOf([member(1)]),
    serverLogs: [{ ...report, path: 'zk.log', member: member(1) }],
  };
  return [...LOG_RULES, repeatedWarning]
    .flatMap((rule) => judge(rule, facts, nowMs).findings)
    .filter(({ level }) => level !== 'advice')
    .map(({ rule, text, evidence }) => `${rule}: ${text.en}. ${evidence.en}`);
}

function alarmsIn(text: string, laterMs = 0): string[] {
  const report = readLogText(text)[0]!;
  return alarmsOf(report, report.untilMs! + laterMs);
}

describe('the log of a serving member', () => {
  it.each([
    ['killed-again-1', /^restarts: .*started 5 times in/],
    ['empty-trust-store-1', /^repeated-warning: .*trust store\. Logged 26 times in .*trustAnchors/],
    [
      'client-too-new-1',
      /^repeated-warning: .*version does not support.*Logged 30 times in .*unknown type 19/,
    ],
  ])('names the incident in %s, until it has stopped', (name, expected) => {
    expect(alarmsIn(recorded(name))).toEqual([expect.stringMatching(expected)]);
    expect(alarmsIn(recorded(name), HOUR_MS / 4)).toEqual([]);
  });

  it.each(['killed-again-2', 'killed-again-3'])('is silent about the restarts of a peer: %s', (name) => {
    expect(alarmsIn(recorded(name))).toEqual([]);
  });

  it.each([
    'WARN Incorrect password from /10.0.0.#:4711 for session 0x1#',
    'ERROR Could not delete container: /locks/order-#',
    'WARN Client /10.0.0.9:# failed to SASL authenticate',
    'WARN fsync-ing the write ahead log in SyncThread:1 took 1500ms for file #',
    'WARN Close of session 0x1#\njava.io.IOException: Rejecting large request',
    'WARN Closing connection to /10.0.0.9:#\njava.lang.NullPointerException',
    'WARN Closing session 0x1#\norg.apache.zookeeper.server.ClientCnxnLimitException: Connection throttle rejected connection',
    'WARN Exception causing close of session 0x1#: Unreasonable length = -7',
    'ERROR Unexpected exception in LearnerHandler:\njava.lang.IllegalStateException',
    'ERROR A message of a later release\njava.lang.IllegalStateException: Thing@#f',
  ])('quotes "%s" at any steady rate, but not a burst or a few', (text) => {
    const texts = (n: number) => [text.replaceAll('#', `${n}`), SERVES];
    for (const everyMs of [100, 1_000, 7_000, 60_000, 600_000]) {
      expect(alarmsIn(repeated(80, everyMs, texts))).toEqual([expect.stringMatching(/Logged \d+ times in/)]);
      expect(alarmsIn(repeated(4, everyMs, texts))).toEqual([]);
    }
    expect(alarmsIn(repeated(200, 5, texts))).toEqual([]);
  });

  it.each([
    'WARN Unexpected exception\nEndOfStreamException: Unable to read additional data from client',
    'WARN Close of session 0x0\njava.io.IOException: ZooKeeperServer not running',
    'WARN Close of session 0x1\njava.io.IOException: No route to host',
    'WARN Closing connection to /10.0.0.9:4711\njava.io.IOException: ZK down',
    'WARN Exception causing close of session 0x0: null',
    'WARN Exception causing close of session 0x1: Socket closed',
    'WARN Incoming connection has no data',
    'WARN This ZooKeeper instance is not currently serving requests for command',
    'WARN Using DIGEST-MD5 for quorum authorization',
    'WARN zookeeper.ssl.trustStore.location not specified',
    'WARN Exception caught\njava.net.SocketException: Connection reset',
    'WARN Connection request from old client /10.0.0.9:4711; will be dropped if server is in r-o mode',
    'ERROR Unexpected exception in LearnerHandler:\njava.io.EOFException',
  ])('ignores the harmless warning %j', (text) => {
    expect(alarmsIn(repeated(50, 5_000, () => [text]))).toEqual([]);
  });

  it.each([1, 12, 24])('quotes the failure of a job that runs every %i h, until it succeeds', (hours) => {
    const log = repeated(5, hours * HOUR_MS, () => ['ERROR Error occurred while purging.']);
    expect(alarmsIn(log, 0.9 * hours * HOUR_MS)).toEqual([expect.stringMatching(/5 times.*purging/)]);
    expect(alarmsIn(log, 1.2 * hours * HOUR_MS)).toEqual([]);
    expect(alarmsIn(repeated(9, hours * HOUR_MS, () => [...START, SERVES]))).toEqual([]);
  });

  it('ignores a warning that comes rarely and at no fixed interval', () => {
    expect(alarmsIn(warnedAt([0, 3, 4, 9, 11, 20].map((hours) => hours * 3_600)))).toEqual([]);
  });

  it.each([600, 1_800, 3_000])('ends a short series although one entry came %i s before it', (seconds) => {
    expect(alarmsIn(warnedAt([-seconds, 0, 2, 4, 6, 8]), 60_000)).toEqual([]);
  });

  it.each([120, 300, 900])('quotes a series that returns every %i s in its pauses too', (seconds) => {
    const times = [0, 1, 2].flatMap((n) => [0, 2, 4, 6, 8, 10].map((at) => n * seconds + at));
    expect(alarmsIn(warnedAt(times), 900 * seconds)).toHaveLength(1);
  });

  it.each([
    ['oversized-request', 'WARN Close of session 0x1#\njava.io.IOException: Len error 1200034'],
    ['member-fault', 'WARN Unexpected exception\njava.io.IOException: No space left on device'],
  ])('reports %s between entries that come every 10 minutes', (rule, text) => {
    const log = repeated(6, 600_000, (n) => [text.replace('#', `${n}`)]);
    expect(alarmsIn(log, 590_000)).toEqual([expect.stringContaining(rule)]);
    expect(alarmsIn(log, HOUR_MS)).toEqual([]);
  });

  it.each([20_000, 120_000, 600_000])(
    'reports an election every %i ms, but no rolling restart',
    (everyMs) => {
      const flapping = repeated(6, everyMs, () => [ELECTS, SERVES]);
      expect(alarmsIn(flapping, everyMs)).toEqual([
        expect.stringMatching(/^repeated-elections: .*\d elections/),
      ]);
      expect(alarmsIn(flapping, HOUR_MS)).toEqual([]);
      expect(alarmsIn(repeated(10, everyMs, (n) => [...(n % 5 ? [] : START), ELECTS, SERVES]))).toEqual([]);
      expect(alarmsIn(repeated(9, everyMs, (n) => [n < 8 ? ELECTS : SERVES]))).toEqual([]);
    },
  );

  it('keeps the finding about repeated elections while the next election lasts', () => {
    const report = readLogText(repeated(6, 20_000, () => [ELECTS, SERVES]))[0]!;
    const checks = new ComparedRunner([settingOf(repeatedElections)]);
    const phasesAt = (mode: 'leader' | 'looking', laterMs: number) => {
      const writer = member(1, { mode });
      const facts = (collector: object) =>
        collector === status ? statusOf([writer]) : [{ ...report, path: 'zk.log', member: writer }];
      const latest = ((collector: object) => ({ value: facts(collector) })) as FactLookup;
      return checks.step(latest, report.untilMs! + laterMs)[0]?.checks.map(({ phase }) => phase);
    };
    expect(phasesAt('leader', 0)).toEqual(['firing']);
    expect(phasesAt('looking', 20_000)).toEqual(['firing']);
    expect(phasesAt('leader', HOUR_MS)).toEqual([]);
  });

  it('has a unit for each member, so that a mute does not cover one that logs the same later', () => {
    const report = readLogText(warnedAt([0, 2, 4, 6, 8]))[0]!;
    const serverLogs = [1, 3].map((id) => ({ ...report, path: `${id}.log`, member: member(id) }));
    const { findings } = judge(repeatedWarning, { status: statusOf(), serverLogs }, report.untilMs!);
    expect(findings).toMatchObject([{ units: ['zk-1', 'zk-3'] }]);
  });

  it('counts each start once, and not those that failed before a repair', () => {
    expect(alarmsIn(repeated(3, 60_000, () => [...START, SERVES, SERVES]))).toEqual([]);
    expect(alarmsIn(repeated(4, 300_000, () => [...START, SERVES]))).toHaveLength(1);
    expect(alarmsIn(repeated(9, 60_000, (n) => (n < 8 ? START : [...START, SERVES])))).toEqual([]);
  });
});

describe.each(isWindows() ? ['file'] : ['file', 'pipe'])('a log copied to a %s', (form) => {
  async function reportOf(text: string) {
    const folder = mkdtempSync(join(tmpdir(), 'copied-log-'));
    const path = join(folder, 'zk.log');
    if (form === 'pipe') execFileSync('mkfifo', [path]);
    else writeFileSync(path, text);
    const log = new FollowedLog(path, 5);
    onTestFinished(() => log.close().then(() => rmSync(folder, { recursive: true })));
    if (form === 'pipe') writeFileSync(path, text);
    await expect.poll(() => log.reports()[0]?.entries).toBe(1);
    return log.reports()[0]!;
  }
  const OVERSIZED = 'WARN java.io.IOException: Len error 1200034';

  it.each([-9.1, -1.1, 5.4, 7.9])('is judged by its last entry, which is off by %d h', async (hours) => {
    const report = await reportOf(entry(Date.now() + hours * HOUR_MS, OVERSIZED));
    expect(alarmsOf(report, Date.now())).toEqual([expect.stringMatching(/^oversized-request/)]);
  });

  it('says nothing about the present after days', async () => {
    const report = await reportOf(entry(Date.now() - 72 * HOUR_MS, OVERSIZED));
    expect([report.isStale, alarmsOf(report, Date.now())]).toEqual([true, []]);
  });
});
