import { ErrorCode } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { hostConnections } from '../../../src/health/rules/clients/host-connections.ts';
import { serverRefusals } from '../../../src/health/rules/clients/server-refusals.ts';
import { judge, member, statusOf } from '../rule-bench.ts';
import { watch } from './client-bench.ts';

describe('sessions that come and go', () => {
  const churning = (perSecond: number) => (s: number) => ({
    metrics: { connection_request_count: perSecond * s, cnt_close_session_prep_time: perSecond * s },
  });

  it("name the host whose sessions repeated answers to cons catch, but not another Vivarium's", async () => {
    const passing = (sample: number) =>
      [[{ id: 66 }], [{ id: 67, timeout: 30.073 }], [], []][sample % 4] ?? [];
    const { ids, findings } = await watch(churning(20), { passing });
    expect(ids.at(-1)).toMatch(/^soon session-churn/);
    expect(findings.at(-1)).toMatchObject({ subject: { kind: 'client', name: '127.0.0.66' } });
  });

  it('are advice at a low rate, and nothing if they stay', async () => {
    expect((await watch(churning(3), { step: 15 })).ids).toEqual(['advice session-churn']);
    expect((await watch(churning(1))).ids).toEqual([]);
    const starting = (s: number) => ({
      metrics: { connection_request_count: 20 * s, global_sessions: 20 * s },
    });
    expect((await watch(starting)).ids).toEqual([]);
  });
});

describe('a client whose writes fail', () => {
  const failing = (perSecond: number) => (s: number) => ({
    clients: [{ id: 66, received: perSecond * s, op: 'NA' }],
    metrics: { cnt_updatelatency: perSecond * s },
  });

  it('is named far below the rate of a storm, but not for one old failure', async () => {
    expect((await watch(failing(4))).ids).toEqual(['soon failing-client 127.0.0.66']);
    expect((await watch(failing(1))).ids).toEqual(['advice failing-client 127.0.0.66']);
    expect((await watch(failing(0))).ids).toEqual([]);
  });

  it('is judged by its error if the tap shows it', async () => {
    expect((await watch(failing(1), { error: ErrorCode.noAuth })).findings).toMatchObject([
      { level: 'soon', text: { en: 'The client at 127.0.0.66 keeps failing to write with NoAuth' } },
    ]);
    expect((await watch(failing(4), { error: ErrorCode.nodeExists })).findings).toMatchObject([
      { level: 'advice' },
    ]);
  });
});

it('reports no storm of reads for the session of another Vivarium', async () => {
  const reading = (s: number) => ({
    clients: [{ id: 66, received: 1_141 * s, op: 'GETA', timeout: 15.073 }],
  });
  expect((await watch(reading)).ids).toEqual([]);
});

it.each([
  [{ maxSessionTimeout: '30000' }, ['advice timeout-capped maxSessionTimeout']],
  [{ minSessionTimeout: '30000' }, ['advice timeout-capped minSessionTimeout']],
  [{ maxSessionTimeout: '40000' }, []],
])('compares timeouts of 30 s with the limits %j', async (conf, ids) => {
  expect((await watch(() => ({}), { conf })).ids).toEqual(ids);
});

describe('a quota', () => {
  const usage = (used: number) => ({
    shop_quota_count_limit_per_namespace: 100,
    shop_quota_count_usage_per_namespace: used,
    shop_quota_bytes_limit_per_namespace: -1,
  });

  it('needs action once it refuses a write, and is advice before', async () => {
    const refusing = (s: number) => ({
      metrics: { ...usage(100), ...(s > 0 && { shop_quota_exceeded_error_per_namespace: 1 }) },
    });
    expect((await watch(refusing)).findings).toMatchObject([
      { id: 'quota /shop', level: 'now', copy: 'listquota /shop' },
    ]);
    expect((await watch(() => ({ metrics: usage(95) }))).ids).toEqual(['advice quota /shop']);
    expect((await watch(() => ({ metrics: usage(50) }))).ids).toEqual([]);
  });
});

describe('a counter of mntr', () => {
  it.each([
    ['large_requests_rejected', 'soon server-refusals large_requests_rejected'],
    ['sessionless_connections_expired', 'advice server-refusals sessionless_connections_expired'],
    ['future_requests_refused', 'advice server-refusals future_requests_refused'],
    ['connection_rejected', 'soon host-connections zk-1'],
  ])('is a finding if %s rises, and not for its old value', async (name, id) => {
    expect((await watch((s) => ({ metrics: { [name]: 500 + s } }))).ids).toEqual([id]);
    expect((await watch(() => ({ metrics: { [name]: 500 } }))).ids).toEqual([]);
  });

  it('blames failed TLS handshakes on TLS alone, although they count as failed logins', async () => {
    const { ids } = await watch((s) => ({ metrics: { auth_failed_count: s, unsuccessful_handshake: s } }));
    expect(ids).toEqual(['soon server-refusals unsuccessful_handshake']);
  });

  it('is no finding if it rises in normal use, or is named after a znode', async () => {
    const names = ['connection_drop_count', 'stale_replies', 'cnt_errors_write_per_namespace'];
    const metrics = (s: number) => Object.fromEntries(names.map((name) => [name, s]));
    expect((await watch((s) => ({ metrics: metrics(s) }))).ids).toEqual([]);
  });
});

it.each([
  [hostConnections, { kind: 'too-many-connections', client: '10.0.0.66', limit: 60 }, 'now', '10.0.0.66'],
  [serverRefusals, { kind: 'tls-failed', client: '10.0.0.66' }, 'soon', '10.0.0.66'],
])('reports the refusals in a log without any command but srvr: %#', (rule, event, level, name) => {
  const problem = {
    event,
    excerpt: 'hardCountLimit=100',
    count: 3,
    recentAtMs: [1_000, 2_000, 3_000],
    isOver: false,
  };
  const facts = {
    status: statusOf(),
    serverLogs: [{ path: 'zk.log', member: member(1), problems: [problem] }],
  };
  expect(judge(rule, facts, 5_000).findings).toMatchObject([{ level, subject: { name } }]);
  expect(judge(rule, facts, 500_000).findings).toEqual([]);
});

describe('copies of a service that creates a znode if it is absent', () => {
  const looping = (rates: readonly number[], op: string) => (s: number) => ({
    // Pairs of them share a host.
    clients: rates.map((rate, index) => ({
      id: 10 + (index >> 1),
      session: 500 + index,
      port: 40_000 + index,
      received: Math.floor(rate * s),
      op,
    })),
    metrics: { cnt_updatelatency: Math.floor(s * rates.reduce((sum, rate) => sum + rate, 0)) },
  });
  const copies = (count: number, rate: number): number[] => Array<number>(count).fill(rate);

  it.each([
    [copies(3, 4), 'NA'],
    [copies(40, 1), 'NA'],
    [copies(12, 10), 'NA'],
    [[...copies(20, 0.5), ...copies(4, 6)], 'NA'],
    [copies(30, 2), 'GETD'],
  ])('raise nothing: %#', async (rates, op) => {
    expect((await watch(looping(rates, op), { seconds: 30 })).ids).toEqual([]);
  });

  it.each([
    [5, 'failing-client'],
    [200, 'failed-writes'],
  ])('hide no client that fails %i times a second', async (rate, rule) => {
    const { ids, unchecked } = await watch(looping([...copies(20, 1), rate], 'NA'));
    expect(ids).toEqual([`soon ${rule} 127.0.0.20`]);
    expect(unchecked).toContain('failing-client');
  });
});

describe('a client that fails 50 writes a second beside five readers', () => {
  const failing = (op: string) => (s: number) => ({
    clients: [
      { id: 66, received: 50 * s, op },
      ...[11, 12, 13, 14, 15].map((id) => ({ id, received: 10 * s, op: 'GETD' })),
    ],
    metrics: { cnt_updatelatency: 50 * s },
  });

  it.each([
    ['MULT', {}],
    ['GETD', { error: ErrorCode.badVersion }],
    ['GETD', { error: ErrorCode.badVersion, isMulti: true }],
  ])('is named if cons shows %s, and the tap %j', async (op, setting) => {
    expect((await watch(failing(op), setting)).ids).toEqual(['soon failed-writes 127.0.0.66']);
  });

  it.each([false, true])('leaves a gap if nothing shows who writes; cons is blocked: %s', async (blocked) => {
    const { ids, gaps } = await watch(failing('GETD'), { blocked });
    expect(ids.filter((id) => id.includes('failed-writes'))).toEqual([]);
    expect(gaps).toContain('failed-writes unattributed');
  });
});

it("says nothing about Curator's default timeout at Apache's default limit", async () => {
  const conf = { maxSessionTimeout: '40000' };
  expect((await watch(() => ({ clients: [{ id: 66, timeout: 40 }] }), { conf })).ids).toEqual([]);
});
