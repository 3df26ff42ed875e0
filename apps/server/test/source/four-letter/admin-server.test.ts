import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { BlastRadius, SessionList, WatchList, WordView } from '@vivarium/contract';
import { parseSrvr } from '@vivarium/observe';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { askOrAdmin } from '../../../src/source/four-letter/admin-ask.ts';
import { AdminServers } from '../../../src/source/four-letter/admin-server.ts';
import { parseExactJson } from '../../../src/source/four-letter/exact-json.ts';
import { NamedHosts } from '../../../src/source/four-letter/named-hosts.ts';
import { Asker } from '../../asker.ts';
import { startTestDashboard } from '../../dashboard.ts';

/** Replies of an AdminServer 3.9.6; 64-bit numbers are printed unquoted. */
const ANSWERS: Readonly<Record<string, string>> = {
  monitor:
    '{ "version" : "3.9.6-x", "global_sessions" : 2, "avg_latency" : 2.1277, "command" : "monitor", "error" : null }',
  configuration:
    '{ "client_port" : 2181, "max_client_cnxns" : 60, "server_id" : 1, "command" : "configuration", "error" : null }',
  server_stats: `{ "version" : "3.9.6-x", "read_only" : false, "server_stats" : { "packets_sent" : 2,
    "packets_received" : 2, "server_state" : "follower", "outstanding_requests" : 0, "min_latency" : 0,
    "avg_latency" : 9.0E-4, "max_latency" : 0, "last_processed_zxid" : 4294967296,
    "num_alive_client_connections" : 0 }, "node_count" : 5, "command" : "server_stats", "error" : null }`,
  connections: `{ "connections" : [ {
    "remote_socket_address" : "127.0.0.1:56242", "packets_received" : 17, "packets_sent" : 16,
    "session_id" : 72057611540758529, "last_operation" : "PING", "established" : 1797571153371,
    "session_timeout" : 6000 } ], "secure_connections" : [ ], "command" : "connections", "error" : null }`,
  dump: `{ "expiry_time_to_session_ids" : { "296000" : [ ], "298000" : [ 72057611540758529 ] },
    "session_id_to_ephemeral_paths" : { "72057611540758529" : [ "/e/72057611540758529" ] },
    "command" : "dump", "error" : null }`,
  watches: `{ "session_id_to_watched_paths" : { "72057611540758529" : [ "/e" ] }, "command" : "watches", "error" : null }`,
  watch_summary:
    '{ "num_connections" : 1, "num_paths" : 1, "num_total_watches" : 1, "command" : "watch_summary", "error" : null }',
};

const asked: string[] = [];
let admin: Server;
let adminPort: number;

async function listening(server: Server): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

beforeAll(async () => {
  admin = createServer((request, response) => {
    asked.push(request.url ?? '');
    const name = request.url?.replace('/commands/', '') ?? '';
    response.end(ANSWERS[name] ?? `{ "command" : "${name}", "error" : "Unknown command: ${name}" }`);
  });
  adminPort = await listening(admin);
});
afterAll(async () => {
  await new Promise((resolve) => admin.close(resolve));
});

/** Starts a dashboard for one test. Its polls would disturb the tests that count requests and timeouts. */
async function enter(): Promise<Asker> {
  const page = await startTestDashboard({ isTheirs: true, adminPort });
  onTestFinished(() => page.close());
  return Asker.enter(page);
}

it('lists sessions from the AdminServer if the member allows only srvr', async () => {
  const asker = await enter();
  const { sessions, blind, sources, limits, readAtMs } = (
    await asker.get('/api/sessions')
  ).json<SessionList>();
  const theirs = sessions.find(({ own }) => !own);
  expect(theirs).toMatchObject({
    id: '0x100000413400001',
    address: '127.0.0.1:56242',
    timeoutMs: 6_000,
    establishedMs: 1_797_571_153_371,
    ephemeralCount: 1,
  });
  const leftMs = (theirs?.expiresMs ?? 0) - readAtMs;
  expect(leftMs).toBeGreaterThan(0);
  expect(leftMs).toBeLessThan(8_000);
  expect([blind, sources]).toEqual([[], [{ name: 'adminServer', members: [1] }]]);
  expect(limits).toEqual([{ member: 1, connections: 60 }]);
  const { watches, vanishing } = (
    await asker.get(`/api/sessions/blast?alias=${theirs?.alias}`)
  ).json<BlastRadius>();
  expect([watches, vanishing.map(({ path }) => path)]).toEqual([['/e'], ['/e/72057611540758529']]);
  const { totals } = (await asker.get('/api/watches')).json<WatchList>();
  expect(totals).toEqual({ sessions: 1, paths: 1, watches: 1 });
});

it('gets refused srvr and mntr values from the AdminServer, and asks the member only once', async () => {
  const servers = new AdminServers(
    new NamedHosts({ named: [{ host: '127.0.0.1', port: 1 }], ownPorts: () => [] }),
    adminPort,
  );
  const words: string[] = [];
  const ask = askOrAdmin(async (_where, word) => {
    words.push(word);
    return { outcome: 'not-whitelisted', reason: { code: 'quoted', text: `${word} is refused` } };
  }, servers);
  const at = { host: '127.0.0.1', port: 1 };
  const answers = [
    await ask(at, 'srvr'),
    await ask(at, 'srvr'),
    await ask(at, 'mntr'),
    await ask(at, 'conf'),
  ];
  const [srvr, , mntr, conf] = answers.map((answer) => (answer.outcome === 'text' ? answer.text : null));
  expect(parseSrvr(srvr ?? '')).toMatchObject({
    ok: true,
    value: { version: '3.9.6-x', mode: 'follower', zxid: 4_294_967_296, nodeCount: 5 },
  });
  expect(mntr).toContain('zk_global_sessions\t2\n');
  expect([conf, words]).toEqual([null, ['srvr', 'mntr', 'conf']]);
});

it('returns the values of a refused mntr by name, with their source', async () => {
  const asker = await enter();
  const word = (await asker.get('/api/words?member=1&word=mntr')).json<WordView>();
  expect(word.pairs).toContainEqual(['zk_global_sessions', '2']);
  expect(word).toMatchObject({
    reason: null,
    url: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/commands\/monitor$/),
  });
  const refused = (await asker.get('/api/words?member=1&word=hash')).json<WordView>();
  expect([refused.raw, refused.line]).toEqual([
    null,
    expect.stringMatching(/^4lw\.commands\.whitelist=srvr, .*, hash$/),
  ]);
  expect(
    asked.every((url) =>
      /^\/commands\/(server_stats|monitor|configuration|connections|dump|watches|watch_summary)$/.test(url),
    ),
  ).toBe(true);
});

it('rarely asks a host without an AdminServer, and never a host that was not given', async () => {
  let requests = 0;
  let body = 'what is that?';
  const other = createServer((_request, response) => {
    requests += 1;
    response.end(body);
  });
  const port = await listening(other);
  let nowMs = 0;
  const at = { host: '127.0.0.1', port: 1 };
  const options = { named: [at], ownPorts: () => [], nowMs: () => nowMs };
  const servers = new AdminServers(new NamedHosts(options), port);
  expect([await servers.ask(at, 'mntr'), await servers.ask(at, 'cons'), requests]).toEqual([null, null, 1]);
  nowMs = 600_000;
  body = '{ "command" : "monitor", "error" : null }';
  expect((await servers.ask(at, 'mntr'))?.json).toEqual({ command: 'monitor', error: null });
  expect([await servers.ask({ host: 'localhost', port: 1 }, 'mntr'), requests]).toEqual([null, 2]);
  body = `"${'x'.repeat(17 * 1_048_576)}"`;
  expect(await servers.ask(at, 'mntr')).toBeNull();
  const own = new AdminServers(new NamedHosts({ ...options, ownPorts: () => [port] }), port);
  expect([await own.ask(at, 'mntr'), requests]).toEqual([null, 3]);
  await new Promise((resolve) => other.close(resolve));
});

it('retries a port that answers too late after 10 s, and then ever more rarely', async () => {
  let timeout = new AbortController();
  const timeouts = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => timeout.signal);
  onTestFinished(() => timeouts.mockRestore());
  let seconds = 0;
  const askedAt: number[] = [];
  const slow = createServer(() => {
    askedAt.push(seconds);
    timeout.abort();
    timeout = new AbortController();
  });
  onTestFinished(() => void slow.close());
  const at = { host: '127.0.0.1', port: 1 };
  const hosts = new NamedHosts({ named: [at], ownPorts: () => [], nowMs: () => seconds * 1_000 });
  const servers = new AdminServers(hosts, await listening(slow));
  for (; seconds < 2_000; seconds += 1) await servers.ask(at, 'mntr');
  expect(askedAt).toEqual([0, 10, 30, 70, 150, 310, 630, 1_230, 1_830]);
});

it('calls a late AdminServer slow instead of blocked, and gives it more time when it asks again', async () => {
  let timeout = new AbortController();
  const timeouts = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => timeout.signal);
  onTestFinished(() => timeouts.mockRestore());
  let nowMs = 0;
  const slow = createServer((_request, response) => {
    if (nowMs > 0) response.end('{ "command" : "monitor", "error" : null, "uptime" : 1 }');
    else timeout.abort();
    timeout = new AbortController();
  });
  onTestFinished(() => void slow.close());
  const at = { host: '127.0.0.1', port: 1 };
  const hosts = new NamedHosts({ named: [at], ownPorts: () => [], nowMs: () => nowMs });
  const ask = askOrAdmin(
    async () => ({ outcome: 'not-whitelisted', reason: { code: 'quoted', text: 'refused' } }),
    new AdminServers(hosts, await listening(slow)),
  );
  expect(await ask(at, 'mntr')).toMatchObject({ outcome: 'timeout', reason: { code: 'slowAdmin' } });
  nowMs = 10_000;
  expect(await ask(at, 'mntr')).toEqual({ outcome: 'text', text: 'zk_uptime\t1\n' });
  expect(timeouts.mock.calls).toEqual([[5_000], [15_000]]);
});

it('matches an AdminServer to the right one of several servers on its host', async () => {
  const named = [1, 2181].map((port) => ({ host: '127.0.0.1', port }));
  const servers = new AdminServers(new NamedHosts({ named, ownPorts: () => [] }), adminPort);
  const answers = await Promise.all(named.map((each) => servers.ask(each, 'mntr')));
  expect(answers.map((answer) => answer?.json.command ?? null)).toEqual([null, 'monitor']);
});

it('parses 64-bit numbers exactly, and leaves strings unchanged', () => {
  expect(
    parseExactJson(
      '{"a":[72057611540758529,-9223372036854775808,5],"72057611540758529":"x 72057611540758529 \\\\"}',
    ),
  ).toEqual({
    a: ['72057611540758529', '-9223372036854775808', 5],
    '72057611540758529': 'x 72057611540758529 \\',
  });
  expect([parseExactJson('<html>'), parseExactJson('[1]'), parseExactJson('null')]).toEqual([
    null,
    null,
    null,
  ]);
});
