import type { Finding } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import type { CollectorDeps } from '../../../src/health/engine/collector.ts';
import { Evaluator } from '../../../src/health/engine/evaluator.ts';
import { FactStore } from '../../../src/health/engine/fact-store.ts';
import { healthOf } from '../../../src/health/engine/health-view.ts';
import { CLIENT_RULES } from '../../../src/health/rules/clients/list.ts';
import { parseCons } from '../../../src/source/four-letter/parse-cons.ts';
import { parseDump } from '../../../src/source/four-letter/parse-dump.ts';
import { member, settingOf, statusOf } from '../rule-bench.ts';

const START_MS = Date.UTC(2026, 11, 26, 10, 0, 0);
const OWN = 1;

/** A session, whose id is also the end of its address. Times are seconds since the start. */
interface Client {
  readonly id: number;
  readonly received?: number;
  readonly op?: string;
  readonly timeout?: number;
  readonly heard?: number;
  /** Null without a connection. */
  readonly port?: number | null;
  readonly paths?: readonly string[];
}
interface Moment {
  readonly clients?: readonly Client[];
  readonly metrics?: Readonly<Record<string, number>>;
}

/** The counters of Apache 3.9.6 that the rules read. */
const COUNTERS = Object.fromEntries(
  `stale_sessions_expired connection_request_count connection_revalidate_count connection_rejected global_sessions
  cnt_close_session_prep_time cnt_readlatency cnt_updatelatency cnt_shop_write_per_namespace`
    .split(/\s+/)
    .map((name) => [name, 0]),
);

/** Prints a moment as Apache's standalone server does, with five quiet clients. */
function answersAt(second: number, { clients = [], metrics = {} }: Moment, counters: object) {
  const all = [...[101, 102, 103, 104, 105].map((id): Client => ({ id, received: second })), ...clients];
  const sid = (id: number) => `0x${id.toString(16)}`;
  const cons = all.flatMap(({ id, port = 48931, received = 7, op = 'PING', timeout = 30 }) =>
    port === null
      ? []
      : ` /127.0.0.${id}:${port}[1](queued=0,recved=${received},sent=${received},sid=${sid(id)},lop=${op},est=1798282036770,to=${1_000 * timeout},lcxid=0x2)`,
  );
  const expiries = all.map(({ id, heard = second, timeout = 30 }) => {
    const time = new Date(START_MS + 1_000 * (heard + timeout)).toISOString().slice(11, 19);
    return `1 expire at Sat Dec 26 ${time} UTC 2026:\n\t${sid(id)}`;
  });
  const owned = all.flatMap(({ id, paths }) =>
    paths ? [`${sid(id)}:`, ...paths.map((path) => `\t${path}`)] : [],
  );
  const mntr = Object.entries({ server_state: 'standalone', ...counters, ...metrics });
  return {
    cons: parseCons(cons.join('\n')),
    dump: parseDump(['SessionTracker dump:', ...expiries, 'ephemeral nodes dump:', ...owned].join('\n')),
    mntr: { outcome: 'text', text: mntr.map(([name, value]) => `zk_${name}\t${value}\n`).join('') },
  };
}

/** Watches for 45 s with all client rules. Returns every finding that appeared, and the last unchecked rules. */
async function watch(
  at: (second: number) => Moment,
  { counters = COUNTERS, blocked = false, step = 3 } = {},
) {
  let nowMs = START_MS;
  let answers = answersAt(0, at(0), counters);
  const told = async (list: unknown) => ({ told: [{ member: 1, list, atMs: nowMs }], blind: [] });
  const refused = async () => ({ told: [], blind: [{ member: 1, line: 'cons' }] });
  const view = statusOf([member(1, { connections: 69, version: '3.9.6' })]);
  const viewModel = { current: view.standing, view: () => view, txnBuckets: () => [] };
  const conf = () => told(new Map([['maxClientCnxns', '60']]));
  const source = {
    status: {
      viewModel,
      subscribe: () => () => undefined,
      mntr: () => answers.mntr,
      ownSessions: () => [BigInt(OWN)],
    },
    sessions: {
      connections: blocked ? refused : () => told(answers.cons),
      dumps: () => told(answers.dump),
      words: { askAll: conf, whitelist: new Set(), probeWhitelist: () => undefined, lineFor: () => 'cons' },
    },
    writer: { clients: { hasOpened: () => false } },
    transactions: { maxBufferBytes: null },
  };
  const deps = {
    source,
    aliases: { of: (id: bigint) => `s-${id}` },
    applications: { list: async () => ({ applications: [] }) },
  };
  const collectors = CLIENT_RULES.flatMap(({ needs, uses }) => Object.values({ ...needs, ...uses }));
  const facts = new FactStore(collectors, deps as unknown as CollectorDeps, () => nowMs);
  const evaluator = new Evaluator(CLIENT_RULES.map((rule) => settingOf(rule)));
  const seen = new Map<string, Finding>();
  let unchecked: string[] = [];
  for (let second = 0; second <= 45; second += step) {
    nowMs = START_MS + 1_000 * second;
    answers = answersAt(second, at(second), counters);
    await facts.readDue('hurried');
    const health = healthOf({
      results: evaluator.step(facts.latest, nowMs),
      muteOf: () => null,
      isUnreachable: false,
    });
    for (const each of health.findings) if (each.rule !== 'silent-session') seen.set(each.id, each);
    unchecked = health.unchecked.map(({ rule }) => rule);
  }
  const findings = [...seen.values()];
  return { findings, unchecked, ids: findings.map(({ level, id }) => `${level} ${id}`) };
}

it('passes every client rule on a quiet server, and leaves those unchecked that lack a counter', async () => {
  expect(await watch(() => ({}))).toMatchObject({ ids: [], unchecked: [] });
  expect((await watch(() => ({}), { counters: {} })).unchecked).toEqual([
    'refused-clients',
    'reconnect-loop',
  ]);
});

describe('a session that ends', () => {
  const ending = (client: Partial<Client>, isExpired: boolean) => (second: number) => ({
    clients: second < 20 ? [{ id: 66, timeout: 18, heard: 0, paths: ['/billing/leader'], ...client }] : [],
    metrics: { stale_sessions_expired: Number(isExpired && second >= 20) },
  });

  it.each([3, 15])('names the host that paused, with an answer every %i s', async (step) => {
    expect((await watch(ending({}, true), { step })).ids).toEqual(['soon session-expired 127.0.0.66']);
  });

  it('is advice after a crash, and nothing if it was closed or is our own', async () => {
    const crash = (second: number) => ending(second > 0 ? { port: null } : {}, true)(second);
    expect((await watch(crash)).ids).toEqual(['advice session-expired 127.0.0.66']);
    expect((await watch(ending({}, false))).ids).toEqual([]);
    expect((await watch(ending({ id: OWN }, true))).ids).toEqual([]);
  });
});

it('reports a session with 1 MB of paths, with the date at which its end would be fatal', async () => {
  const paths = Array.from({ length: 2_045 }, (_, at) =>
    `/registry/service-${at % 40}/${at}-`.padEnd(496, 'x'),
  );
  const { findings } = await watch(
    (second) => ({ clients: [{ id: 66, paths: paths.slice(0, 2_000 + second) }] }),
    { step: 15 },
  );
  expect(findings).toMatchObject([{ id: 'heavy-session 127.0.0.66 s-66', level: 'now', value: 98 }]);
  expect(findings[0]?.evidence.en).toContain('2,045 ephemeral znodes below /registry.');
  expect(findings[0]?.dueMs).toBeCloseTo(START_MS + 45_000 + 2 * (2 ** 21 - 1_022_500), -1);
});

it('reports an owner without a connection only if it is not heard and will linger', async () => {
  const owner = (id: number, more: object) => ({
    id,
    port: null,
    timeout: 600,
    paths: [`/ids/${id}`],
    ...more,
  });
  const { findings } = await watch((second) => ({
    clients: [
      owner(66, { heard: 0 }),
      owner(67, {}),
      ...(second < 15 ? [owner(68, { heard: 0, timeout: 16 })] : []),
    ],
  }));
  expect(findings).toMatchObject([{ id: 'stale-owner /ids/66', copy: 'delete /ids/66' }]);
});

describe('a storm', () => {
  it('of reads names each client and the path, but neither Vivarium nor a short burst', async () => {
    const reader = (id: number, received: number) => ({ id, received, op: 'GETD' });
    const { ids, findings } = await watch((s) => ({
      clients: [
        reader(66, 920 * s),
        reader(67, 300 * s),
        reader(OWN, 900 * s),
        reader(68, Math.min(s, 6) * 5_000),
      ],
      metrics: { cnt_flags_read_per_namespace: 1_220 * s, cnt_shop_read_per_namespace: 10 * s },
    }));
    expect(ids).toEqual(['soon read-storm 127.0.0.66', 'soon read-storm 127.0.0.67']);
    expect(findings[0]?.text.en).toBe('The client at 127.0.0.66 sends a storm of reads, probably to /flags');
  });

  it.each([
    ['NA', 10, ['soon failed-writes 127.0.0.66']],
    ['MULT', 10, ['soon failed-writes 127.0.0.66']],
    ['SETD', 204, []],
  ])('of writes that end in %s, of which %i a second succeed, gives %j', async (op, succeeded, expected) => {
    const { ids } = await watch((s) => ({
      clients: [{ id: 66, received: 194 * s, op }],
      metrics: { cnt_updatelatency: 204 * s, cnt_shop_write_per_namespace: succeeded * s },
    }));
    expect(ids).toEqual(expected);
  });
});

describe('connection attempts', () => {
  const resumed = (n: number) => ({ connection_request_count: n, connection_revalidate_count: n });

  it.each([3, 15])(
    'are a loop if they go on, and not if all come at once, with an answer every %i s',
    async (step) => {
      const { ids, findings } = await watch(
        (s) => ({ metrics: { ...resumed(s), max_client_response_size: 1_200_020 } }),
        { step },
      );
      expect(ids).toEqual(['now reconnect-loop']);
      expect(findings[0]?.evidence.en).toContain('a reply of 1.14 MiB');
      expect((await watch((s) => ({ metrics: resumed(s > 20 ? 500 : 0) }), { step })).ids).toEqual([]);
    },
  );

  it('name the host if cons shows its changing connections', async () => {
    const { ids } = await watch((s) => ({ clients: [{ id: 66, port: 40_000 + s }] }), { counters: {} });
    expect(ids).toEqual(['now reconnect-loop 127.0.0.66']);
  });

  it('are refusals if they open no session, and not if short sessions come and go', async () => {
    const asking = (closed: number) => (s: number) => ({
      metrics: { connection_request_count: 6 * s, cnt_close_session_prep_time: closed * s },
    });
    expect((await watch(asking(0))).ids).toEqual(['now refused-clients']);
    expect((await watch(asking(6))).ids).toEqual([]);
  });

  it('are no refusals while the requests still wait for a slow disk', async () => {
    const { ids } = await watch((s) => ({
      metrics: {
        connection_request_count: s,
        outstanding_requests: Math.min(s, 9),
        global_sessions: Math.max(0, s - 9),
      },
    }));
    expect(ids).toEqual([]);
  });

  it('give a hint about the member where cons is blocked', async () => {
    expect((await watch(() => ({}), { blocked: true })).ids).toEqual(['advice host-connections zk-1']);
    const refusing = await watch((s) => ({ metrics: { connection_rejected: 2 * s } }), { blocked: true });
    expect(refusing.ids).toEqual(['now host-connections zk-1']);
    expect(refusing.unchecked).toEqual(
      expect.arrayContaining(['read-storm', 'failed-writes', 'stale-owner']),
    );
  });
});
