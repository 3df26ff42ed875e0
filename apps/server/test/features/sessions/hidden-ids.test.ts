import { once } from 'node:events';
import { ZooKeeper } from '@vivarium/client';
import type {
  NodeView,
  Right,
  SessionPage,
  ShellResult,
  TicketResult,
  ZnodeSessions,
} from '@vivarium/contract';
import { nodeView, serverMessage } from '@vivarium/contract';
import { Value } from 'typebox/value';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { Asker } from '../../asker.ts';
import { enter, startTestDashboard, type TestDashboard } from '../../dashboard.ts';

let page: TestDashboard;
let other: ZooKeeper;
/** Id of the session that owns /mine. It is a credential. */
let id: string;

beforeAll(async () => {
  page = await startTestDashboard();
  other = new ZooKeeper(page.member);
  await other.connect();
  await other.create('/mine', 'x', { mode: 'ephemeral' });
  id = `0x${(await other.exists('/mine'))?.ephemeralOwner.toString(16)}`;
});
afterAll(async () => {
  await other.close();
  await page.close();
});

async function asker(...rights: Right[]): Promise<Asker> {
  return Asker.of(page.base, { cookie: await enter(page, new Set(rights)), origin: page.base });
}

const shell = async (who: Asker, line: string) =>
  (await who.post('/api/shell', { session: null, line }))
    .json<ShellResult>()
    .lines.flatMap(({ parts }) => parts);

it('shows the session id of an owner to users who may end sessions', async () => {
  const operator = await asker('view', 'operate');
  const { stat } = (await operator.get('/api/tree/node?path=/mine')).json<NodeView>();
  expect(stat.ephemeralOwner).toBe(id);
  expect(await shell(operator, 'stat /mine')).toContain(`ephemeralOwner = ${id}`);
});

it('shows an alias instead of the owner’s session id to other users', async () => {
  const viewer = await asker('view', 'edit');
  const node = (await viewer.get('/api/tree/node?path=/mine')).json<NodeView>();
  const alias = node.stat.ephemeralOwner;
  expect([alias, Value.Check(nodeView, node)]).toEqual([expect.stringMatching(/^s-[0-9a-f]{8}$/), true]);
  for (const line of ['stat /mine', 'get -s /mine']) {
    expect(await shell(viewer, line)).toContain(`ephemeralOwner = ${alias}`);
  }
  const conflict = { path: '/mine', data: '', version: 7, czxid: node.stat.czxid };
  const { id: job } = await viewer.run('/api/transfer/export', { path: '/' });
  const answers = [
    await viewer.get('/api/tree/children?path=/'),
    await viewer.get('/api/tree/access?path=/mine'),
    await viewer.post('/api/tree/set', conflict),
    await viewer.get(`/api/jobs/file?id=${job}`),
  ];
  for (const { text } of answers) expect([text.includes(alias), text.includes(id)]).toEqual([true, false]);
  for (const url of ['/api/sessions', '/api/sessions/of?path=/mine', '/api/words?member=1&word=dump'])
    expect((await viewer.get(url)).text).not.toContain(id);
});

it('turns an alias into its session id only for users who may end sessions', async () => {
  const [viewer, operator] = [await asker('view', 'edit'), await asker('view', 'operate')];
  const { owner } = (await viewer.get('/api/sessions/of?path=/mine')).json<ZnodeSessions>();
  const url = `/api/sessions/ids?aliases=${owner},s-00000000`;
  expect((await operator.get(url)).json()).toEqual({ ids: [id, null] });
  expect((await viewer.get(url)).json()).toEqual({ ids: [null, null] });
});

it('finds a session by its whole id and answers with its alias, but not by its first digits', async () => {
  const viewer = await asker('view');
  const alias = (await viewer.get('/api/sessions/of?path=/mine')).json<ZnodeSessions>().owner;
  const find = async (q: string) =>
    (await viewer.post('/api/sessions/page', { q }))
      .json<SessionPage>()
      .matches?.sessions.map((each) => each.alias);
  expect(await find(id)).toEqual([alias]);
  expect(await find(id.slice(0, -1))).toEqual([]);
  expect(await find('/mine')).toEqual([alias]);
  expect(await find('/min')).toEqual([]);
  expect(await find('/')).toContain(alias);
});

it('sends no session ids to a page that may not end sessions', async () => {
  const viewer = await asker('view');
  const socket = new WebSocket(`${page.base.replace('http', 'ws')}/api/stream`, { headers: viewer.headers });
  await once(socket, 'open');
  const { ticket } = (await viewer.post('/api/ticket', {})).json<TicketResult>();
  let received = '';
  socket.on('message', (message) => {
    received += String(message);
    expect(Value.Check(serverMessage, JSON.parse(String(message)))).toBe(true);
  });
  socket.send(JSON.stringify({ type: 'hello', ticket }));
  socket.send(JSON.stringify({ type: 'look', open: ['/'], focus: '/mine', outline: true }));
  await expect.poll(() => received).toContain('"kind":"outline"');
  await other.setData('/mine', 'y');
  await expect.poll(() => received).toContain('"kind":"znode"');
  // The stream must contain neither the owner's session id nor the dashboard's own.
  expect(received).not.toMatch(/"(session|owner|ephemeralOwner)":"0x[0-9a-f]{9,16}"/);
  expect(received).toMatch(/"session":"s-/);
  socket.close();
});

it('lets only users who may end sessions search the paged list by the beginning of an id', async () => {
  const [viewer, operator] = [await asker('view'), await asker('view', 'operate')];
  const search = async (who: Asker, q: string) => {
    const answer = await who.post('/api/sessions/page', { q, maxAgeMs: 60_000 });
    return [answer.json<SessionPage>().matches?.count !== 0, answer.text.includes(id)];
  };
  expect(await search(operator, id.slice(0, 12))).toEqual([true, true]);
  expect(await search(viewer, id.slice(0, 12))).toEqual([false, false]);
  for (const q of [id, '/mine']) expect(await search(viewer, q)).toEqual([true, false]);
});
