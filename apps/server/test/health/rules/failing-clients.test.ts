import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { MemberView } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { CheckRunner } from '../../../src/health/engine/checks.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import type { Rule } from '../../../src/health/engine/rule.ts';
import type { FactLookup } from '../../../src/health/engine/rule-run.ts';
import { sumUp } from '../../../src/health/report/check-up.ts';
import { reconnectLoop } from '../../../src/health/rules/clients/reconnect-loop.ts';
import { logWarnings } from '../../../src/health/rules/logs/log-warnings.ts';
import { peerUnreachable } from '../../../src/health/rules/logs/peer-unreachable.ts';
import { badVersion } from '../../../src/health/rules/members/bad-version.ts';
import { notServing } from '../../../src/health/rules/members/not-serving.ts';
import { lastError } from '../../../src/health/rules/unexplained/last-error.ts';
import { repeatedWarning } from '../../../src/health/rules/unexplained/repeated-warning.ts';
import { readLogText } from '../../../src/source/server-logs/log-reader.ts';
import { DOWN, judge, member, settingOf, statusOf } from '../rule-bench.ts';
import { watch } from './client-bench.ts';

const IDS = [1, 2, 3];
const SERVES = 'INFO Peer state changed: following - broadcast';
const ELECTS = 'INFO New election. My id = 1, proposed zxid=0x100000007';

/** Returns lines that the three members of Apache 3.9.6 wrote during an incident. */
const recorded = (name: string): string[] =>
  IDS.map((id) =>
    gunzipSync(readFileSync(new URL(`../apache-logs/${name}-${id}.log.gz`, import.meta.url))).toString(),
  );

function repeated(times: number, everyMs: number, texts: (n: number) => string[]): string {
  const time = (n: number) => new Date(Date.UTC(2026, 0, 9) + n * everyMs).toISOString();
  const round = (n: number) => texts(n).map((text) => `${time(n)} ${text}`);
  return Array.from({ length: times }, (_, n) => round(n).join('\n')).join('\n');
}

/** Applies a rule to the logs of the first members, `laterMs` after their last entry. */
function check(rule: Rule, texts: readonly string[], laterMs = 0, first: Partial<MemberView> = {}) {
  const members = IDS.map((id) => member(id, id === 1 ? first : {}));
  const serverLogs = texts.map((text, index) => ({
    ...readLogText(text)[0]!,
    path: 'zk.log',
    member: members[index],
  }));
  const endMs = Math.max(0, ...serverLogs.map(({ untilMs }) => untilMs ?? 0));
  return judge(rule, { status: statusOf(members), serverLogs }, endMs + laterMs);
}

const alarmsOf = (rule: Rule, texts: readonly string[], laterMs = 0): string[] =>
  check(rule, texts, laterMs).findings.flatMap(({ level, text, fix }) =>
    level === 'advice' ? [] : `${text.en}. ${fix.en}`,
  );

describe('the logs of serving members', () => {
  it.each([
    ['proxy-cuts', reconnectLoop, /127\.0\.0\.66 keep losing their connections.*proxy/],
    [
      'tls-on-plain-port',
      logWarnings,
      /TLS connections to the plaintext port from 127\.0\.0\.1.*secureClientPort/,
    ],
    ['sasl-password', repeatedWarning, /a client is failing to authenticate.*password/],
  ])('name the failing clients in %s, until it has stopped', (name, rule, expected) => {
    expect(alarmsOf(rule, recorded(name))).toEqual([expect.stringMatching(expected)]);
    expect(alarmsOf(rule, recorded(name), HOUR_MS / 4)).toEqual([]);
  });

  it.each([
    'WARN Authentication failed for scheme: digest',
    'ERROR cnxn.saslServer is null: cnxn object did not initialize its saslServer properly.',
    'WARN No authentication provider for scheme: x509 has ip digest',
    'ERROR Client authentication scheme(s) [ip] does not match with any of the expected authentication scheme [sasl], closing session.',
    'WARN SaslServer will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.',
  ])('explain "%s", but blame no outage on it', (text) => {
    const log = repeated(9, 5_000, () => [text]);
    expect(alarmsOf(repeatedWarning, [log])).toEqual([expect.not.stringContaining('does not recognize')]);
    expect(check(lastError, [log], 0, { mode: 'looking' }).findings).toEqual([]);
  });

  it('add up the failures of a client that tries the members in turn', () => {
    const failure = 'WARN Client /10.0.0.9:4711 failed to SASL authenticate';
    const logs = IDS.map((id) => repeated(6, 20_000, (n) => [n % 3 === id - 1 ? failure : 'INFO Snapshot']));
    expect(alarmsOf(repeatedWarning, logs)).toHaveLength(1);
  });

  it('give only advice on HTTP probes, also beside a few TLS connections', () => {
    const first = (length: number) =>
      `WARN Len error. A message from /10.0.0.9:1 with advertised length of ${length}`;
    const log = repeated(30, 2_000, (n) => [first(n >= 27 ? 369_296_129 : 1_195_725_856)]);
    expect(alarmsOf(logWarnings, [log])).toEqual([]);
  });

  const closed = (session: number) =>
    `INFO Unable to read additional data from client, it probably closed the socket: address = /10.0.0.9:1, session = 0x${session}`;
  const RESUMED = 'INFO Revalidating client: 0x17';

  it.each([5_000, 60_000, 240_000])('show a session that is cut every %i ms', (everyMs) => {
    for (const lines of [[closed(17)], [RESUMED], [closed(17), RESUMED]])
      expect(alarmsOf(reconnectLoop, [repeated(4, everyMs, () => lines)])).toHaveLength(1);
    expect(alarmsOf(reconnectLoop, [repeated(2, everyMs, () => [closed(17), RESUMED])])).toEqual([]);
  });

  it.each([
    ['health checks', () => [closed(0)]],
    ['jobs that exit without closing their sessions', (n: number) => [closed(n + 1)]],
    ['sessions that return after elections', () => [ELECTS, SERVES, RESUMED]],
  ])('raise nothing for %s', (_, lines) => {
    expect(alarmsOf(reconnectLoop, [repeated(30, 10_000, lines)])).toEqual([]);
  });
});

describe('the counters of members', () => {
  const cut = (everySeconds: number) => (s: number) => {
    const resumed = 30 + 10 * Math.floor((s + 5) / everySeconds);
    return { metrics: { connection_request_count: resumed, connection_revalidate_count: resumed } };
  };

  it.each([20, 45, 60])('show clients that are cut every %i s', async (everySeconds) => {
    for (const step of [3, 24])
      expect(
        (await watch(cut(everySeconds), { rules: [reconnectLoop], step, seconds: 150 })).ids,
      ).toContainEqual(expect.stringMatching(/^(soon|now) reconnect-loop$/));
  });

  it('do not blame clients that arrive from restarted members', async () => {
    const arriving = (s: number) => {
      const { metrics } = cut(60)(s);
      return { metrics: { ...metrics, num_alive_connections: metrics.connection_revalidate_count } };
    };
    expect((await watch(arriving, { seconds: 150 })).ids).toEqual([]);
  });

  it('give only the count of sessions that expire, whatever the number of dropped connections', async () => {
    const { findings } = await watch((s) => ({
      metrics: { stale_sessions_expired: 105 + Math.floor(s / 5), connection_drop_count: 1 },
    }));
    expect(findings).toMatchObject([{ level: 'advice', text: { en: 'At least 9 sessions expired' } }]);
  });
});

describe('a member that is out', () => {
  const ELECTING = { mode: 'looking', server: 1 } as const;

  it('is explained by the logs of the members that cannot connect to it', () => {
    const logs = recorded('cannot-rejoin');
    expect(check(peerUnreachable, logs, 0, ELECTING).findings).toMatchObject([
      {
        subject: { name: '10.0.0.1:2181' },
        text: { en: 'zk-2, zk-3 cannot connect to zk-1 at 127.0.0.1:26020' },
      },
    ]);
    expect(check(lastError, logs, 0, ELECTING).unchecked).toEqual([]);
    expect(check(peerUnreachable, logs, HOUR_MS, ELECTING).findings).toEqual([]);
    expect(check(peerUnreachable, logs, 0, { server: 1 }).findings).toEqual([]);
  });

  it('is not called unreachable for the attempts during the election after it stopped', () => {
    const dial = 'WARN Cannot open channel to 1 at election address /10.0.0.1:3888';
    const log = repeated(4, 1_000, (n) => (n === 0 ? [ELECTS] : n < 3 ? [dial] : [SERVES]));
    expect(check(peerUnreachable, [log.split('\n')[0]!, log], 15_000, ELECTING).findings).toEqual([]);
  });

  it('asks for --server-log only if its log is missing', () => {
    const fixOf = (logs: string[]) => check(notServing, logs, 0, ELECTING).findings[0]?.fix.en;
    expect(fixOf(recorded('cannot-rejoin'))).not.toContain('--server-log');
    expect(fixOf([])).toContain('--server-log');
  });

  it('is said to serve no clients only if it says so itself', () => {
    const log = repeated(9, 1_000, () => ['WARN Error accepting new connection: Too many open files']);
    const said = (state: Partial<MemberView>) =>
      check(lastError, [log], 0, state).findings.map(
        ({ text, consequence }) => `${text.en} ${consequence.en}`,
      );
    expect(said(DOWN)).toEqual([expect.stringMatching(/is not responding.*may still/)]);
    expect(said(ELECTING)).toEqual([
      expect.stringMatching(/is not serving requests.*is not serving clients/),
    ]);
  });
});

it('does not list a finding as ended if it has spread to more members', () => {
  const checks = new CheckRunner([settingOf(badVersion)], 0);
  const [, results = []] = [1, 3].map((known) => {
    const members = IDS.map((id) => member(id, { version: id <= known ? '3.9.6' : null }));
    return checks.step((() => ({ value: statusOf(members) })) as FactLookup, known);
  });
  const view = healthOf({ results, muteOf: () => null, isUnreachable: false });
  expect(sumUp(results, view as Parameters<typeof sumUp>[1])).toMatchObject({ findings: [{}], ended: [] });
});
