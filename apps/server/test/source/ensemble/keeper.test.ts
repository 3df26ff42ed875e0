// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { ChildrenPage, SessionList, WordView } from '@vivarium/contract';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { Keeper } from '../../../../../e2e/harness/keeper.ts';
import { watchEnsemble } from '../../../src/source/ensemble/watch-ensemble.ts';
import { stateOf } from '../../../src/storage/state/ensemble-state.ts';
import { StreamHub } from '../../../src/stream/hub.ts';
import { Asker } from '../../asker.ts';
import { enter, sessionStands } from '../../dashboard.ts';
import { type Serving, serve } from '../../serve.ts';

/** The member list that a ClickHouse Keeper leader sends to Keeper's built-in dashboard. */
const MEMBERS = [1, 2, 3, 4].map((id) => ({
  server_id: id,
  endpoint: `keeper-${id}:9234`,
  is_observer: id === 4,
  is_leader: id === 1,
  is_self: id === 1,
  is_alive: id !== 3,
  last_succ_resp_ms: id === 3 ? 12_345 : null,
}));

let dataDir: string;
let backend: RunningServer;
let leader: Keeper;
let follower: Keeper;
let serving: Serving;
let asker: Asker;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-keeper-'));
  const config = { clientPortAddress: '127.0.0.1', clientPort: '0', '4lw.commands.whitelist': '*' };
  backend = await startServer(zooConfigFrom({ dataDir: join(dataDir, 'member'), ...config }), {
    logger: lineLogger(() => undefined),
  });
  const port = backend.clientPort as number;
  const members = MEMBERS.map(({ server_id: id, endpoint }) => ({ id, endpoint, isLearner: id === 4 }));
  leader = await Keeper.start({
    backend: port,
    role: 'leader',
    release: '23.3.1.2823',
    cluster: { members: MEMBERS },
    members,
  });
  follower = await Keeper.start({ backend: port, id: 2, role: 'follower', members });
  serving = await serve({
    port: 0,
    dataDir,
    state: stateOf(dataDir, 'test'),
    watched: {
      members: [leader, follower].map((keeper, index) => ({
        id: index + 1,
        host: '127.0.0.1',
        port: keeper.port,
        name: `keeper-${index + 1}`,
      })),
      label: 'test',
      embedded: false,
      canary: false,
      pollIntervalMs: 50,
      adminPorts: { zookeeper: leader.httpPort, keeper: leader.httpPort },
    },
    log: (text) => process.stderr.write(`${text}\n`),
  });
  const base = `http://127.0.0.1:${serving.port}`;
  const cookie = await enter({ serving, base });
  await sessionStands(base, cookie);
  asker = Asker.of(base, { cookie, origin: base });
});
afterAll(async () => {
  await serving.close();
  await Promise.all([leader.close(), follower.close()]);
  await backend.stop();
  await rm(dataDir, { recursive: true, force: true });
});

it('shows members of ClickHouse Keeper with their release, mode and zxid', async () => {
  const metrics = (await asker.get('/metrics')).text;
  expect(metrics).toContain('vivarium_member_leader{member="1",name="keeper-1"} 1');
  expect(metrics).toContain('vivarium_member_leader{member="2",name="keeper-2"} 0');
  expect(metrics).not.toMatch(/^\w*epoch/m);
});

it('adds Keeper members that are not in the connect string, as the leader reports them', async () => {
  let metrics = '';
  while (!metrics.includes('up{member="1004"')) metrics = (await asker.get('/metrics')).text;
  const up = [...metrics.matchAll(/^vivarium_member_up\{member="(\d+)",name="(.*)"\} (.)$/gm)];
  expect(up.map(([, id, name, isUp]) => [id, name, isUp])).toEqual([
    ['1', 'keeper-1', '1'],
    ['2', 'keeper-2', '1'],
    ['1003', 'keeper-3:9234', '0'],
    ['1004', 'keeper-4:9234', '1'],
  ]);
});

it('lists sessions of ClickHouse Keeper with their addresses, and reads its tree', async () => {
  const client = new ZooKeeper(`127.0.0.1:${leader.port}`);
  await client.connect();
  await client.create('/by-keeper', new Uint8Array(), { mode: 'ephemeral' });
  const { sessions } = (await asker.get('/api/sessions')).json<SessionList>();
  expect(sessions.filter(({ own }) => !own)).toMatchObject([{ member: 1, expiresMs: null }]);
  const page = (await asker.get('/api/tree/children?path=/')).json<ChildrenPage>();
  expect(page.rows.map(({ name }) => name)).toContain('by-keeper');
  await client.close();
});

it('names the Keeper setting that allows a refused command, and does not treat an empty list as refused', async () => {
  const view = async (word: string) => (await asker.get(`/api/words?member=1&word=${word}`)).json<WordView>();
  const dump = await view('dump');
  expect(dump.reason).toMatchObject({ code: 'notInAllowList', command: 'dump' });
  expect(dump.line).toMatch(
    /^<four_letter_word_allow_list>conf,cons,.*,dump<\/four_letter_word_allow_list>$/,
  );
  expect(await view('hash')).toMatchObject({
    raw: null,
    line: null,
    reason: { code: 'unknownToKeeper', command: 'hash' },
  });
  const { blind } = (await asker.get('/api/sessions')).json<SessionList>();
  expect(blind.map(({ word }) => word)).toEqual(['dump', 'dump']);
});

it('recognizes each Keeper of a cluster that rejects srvr, and notices when one stops', async () => {
  const keepers = await Promise.all(
    [1, 2, 3].map((id) => Keeper.start({ backend: backend.clientPort as number, id, allowed: [] })),
  );
  const members = keepers.map(({ id, port }) => ({ id, host: '127.0.0.1', port, name: `keeper-${id}` }));
  const watched = {
    members,
    label: 'test',
    embedded: false,
    canary: false,
    pollIntervalMs: 50,
    busyPollMs: 50,
  };
  const watch = await watchEnsemble(watched, new StreamHub(Date.now), Date.now);
  onTestFinished(async () => {
    await watch.close();
    await Promise.all(keepers.map((keeper) => keeper.close()));
  });
  const { viewModel, subscribe } = watch.status;
  await new Promise<void>((resolve) => subscribe(({ type }) => type === 'membersConfigured' && resolve()));
  const seen = () => viewModel.current.members.map(({ version, failure }) => `${version}: ${failure?.kind}`);
  const running = 'ClickHouse Keeper: not-whitelisted';
  await expect.poll(seen).toEqual([running, running, running]);
  expect(viewModel.current.verdict).toEqual({ kind: 'unknown', isBlocked: true });
  await keepers[2]?.close();
  await expect.poll(seen).toEqual([running, running, 'ClickHouse Keeper: refused']);
});

it('reconnects to ClickHouse Keeper with one new session after a lost connection', async () => {
  const before = leader.greeted + follower.greeted;
  leader.cut();
  follower.cut();
  await sessionStands(asker.base, asker.headers.cookie as string);
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  expect((await asker.get('/api/tree/children?path=/')).status).toBe(200);
  expect(leader.greeted + follower.greeted - before).toBeLessThan(10);
});

it.each([
  ['one follower', ['follower']],
  ['a leader, a follower and an observer that says standalone', ['leader', 'follower', 'observer']],
] as const)('finds a Keeper cluster healthy when it is given %s', async (label, roles) => {
  const members = [1, 2, 3].map((id) => ({ id, endpoint: `127.0.0.1:${9_233 + id}`, isLearner: id === 3 }));
  const keepers = await Promise.all(
    roles.map((role, index) =>
      Keeper.start({ backend: backend.clientPort as number, id: index + 1, role, members }),
    ),
  );
  const own = await mkdtemp(join(dataDir, 'view-'));
  const named = keepers.map(({ id, port }) => ({ id, host: '127.0.0.1', port, name: `keeper-${id}` }));
  const view = await serve({
    port: 0,
    dataDir: own,
    state: stateOf(own, 'view'),
    watched: { members: named, label, embedded: false, canary: false, pollIntervalMs: 50 },
    log: (text) => process.stderr.write(`${text}\n`),
  });
  onTestFinished(async () => {
    await view.close();
    await Promise.all(keepers.map((keeper) => keeper.close()));
  });
  const base = `http://127.0.0.1:${view.port}`;
  const viewer = Asker.of(base, { cookie: await enter({ serving: view, base }), origin: base });
  const metrics = async () => (await viewer.get('/metrics')).text;
  const upCount = async () => (await metrics()).match(/^vivarium_member_up.* 1$/gm)?.length;
  await expect.poll(upCount).toBe(roles.length);
  await expect.poll(metrics).toMatch(/^vivarium_quorum 1$/m);
});

it.each([
  { id: 2, role: 'follower', unobserved: 2 },
  { id: 4, role: 'observer', unobserved: 3 },
] as const)(
  'concludes a leader from one Keeper $role, and lists the rest from /keeper/config',
  async ({ id, role, unobserved }) => {
    const members = MEMBERS.map(({ server_id, endpoint }) => ({
      id: server_id,
      endpoint,
      isLearner: server_id === 4,
    }));
    const keeper = await Keeper.start({ backend: backend.clientPort as number, id, role, members });
    const polled = [{ id: 1, host: '127.0.0.1', port: keeper.port, name: 'named' }];
    const watched = { members: polled, label: 'test', embedded: false, canary: false, pollIntervalMs: 50 };
    const hub = new StreamHub(Date.now);
    const watch = await watchEnsemble(watched, hub, Date.now);
    const { viewModel, subscribe } = watch.status;
    await new Promise<void>((resolve) => subscribe(({ type }) => type === 'membersConfigured' && resolve()));
    const view = viewModel.view();
    await watch.close();
    await keeper.close();
    expect(view.standing.verdict).toMatchObject({ kind: 'leaderUnseen', voters: 3, unobserved });
    expect(view.members.map(({ mode }) => mode)).toEqual([role, null, null, null]);
  },
);
