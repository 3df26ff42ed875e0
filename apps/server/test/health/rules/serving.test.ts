import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { isWindows } from '@vivarium/platform';
import { HOUR_MS } from '@vivarium/timeline';
import { describe, expect, it, onTestFinished } from 'vitest';
import { LOG_RULES } from '../../../src/health/rules/logs/list.ts';
import { repeatedWarning } from '../../../src/health/rules/unexplained/repeated-warning.ts';
import { FollowedLog } from '../../../src/source/server-logs/followed-log.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import type { LogReport } from '../../../src/source/server-logs/member-log.ts';
import { judge, member, statusOf } from '../rule-bench.ts';

const START = ['INFO Using config: zoo.cfg', 'INFO Reading configuration from: zoo.cfg'];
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
    ['client-too-new-1', /^repeated-warning: .*too new.*Logged 30 times in .*unknown type 19/],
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
    'WARN fsync-ing the write ahead log in SyncThread:1 took 150#ms',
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
    'WARN Using DIGEST-MD5 for quorum authorization',
    'WARN zookeeper.ssl.trustStore.location not specified',
    'WARN Exception caught\njava.net.SocketException: Connection reset',
    'WARN Connection request from old client /10.0.0.9:4711; will be dropped if server is in r-o mode',
    'ERROR Unexpected exception in LearnerHandler:\njava.io.EOFException',
  ])('ignores the harmless warning %j', (text) => {
    expect(alarmsIn(repeated(50, 5_000, () => [text]))).toEqual([]);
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
