import { ZooKeeper } from '@vivarium/client';
import type {
  Fault,
  GuardBody,
  ShellCompletions,
  ShellEvents,
  ShellLine,
  ShellResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { ShellSession } from '../../../src/writes/shell/shell-session.ts';
import { auditText } from '../../audit-text.ts';
import { enter, startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { send } from '../../send.ts';

let dashboard: TestDashboard;
let cookie: string;

beforeAll(async () => {
  dashboard = await startTestDashboard();
  cookie = await enter(dashboard);
});

afterAll(() => dashboard.close());

const post = (path: string, body: unknown, as = cookie) =>
  send(`${dashboard.base}${path}`, {
    method: 'POST',
    headers: { cookie: as, origin: dashboard.base },
    body,
  });

async function run(session: string | null, line: string, guard?: unknown): Promise<ShellResult> {
  const sent = await post('/api/shell', { session, line, ...(guard === undefined ? {} : { guard }) });
  expect(sent.status, sent.text).toBe(200);
  return sent.json<ShellResult>();
}

const chooseGuard = async (body: GuardBody) => expect((await post('/api/guard', body)).status).toBe(200);

const textOf = ({ parts }: ShellLine) =>
  parts.map((part) => (typeof part === 'string' ? part : part.text)).join('');
/** Returns the shell's output lines, except empty lines and watch notifications. */
const said = ({ lines }: ShellResult) =>
  lines.map(textOf).filter((line) => line !== '' && !/^(WATCHER::|WatchedEvent )/.test(line));

const records = async () =>
  (await auditText(dashboard.dataDir))
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Record<string, unknown>);

it('the shell runs lines in a session of its own, and links the znodes in its output', async () => {
  const made = await run(null, 'create /shell "from a page"');
  expect(said(made)).toEqual(['Created /shell']);
  const { session } = made;
  expect(said(await run(session, 'get /shell'))).toEqual(['from a page']);
  const { lines } = await run(session, 'ls /');
  expect(lines).toContainEqual({
    stream: 'out',
    parts: ['[', { text: 'shell', path: '/shell' }, ', ', { text: 'zookeeper', path: '/zookeeper' }, ']'],
  });
  expect(said(await run(session, 'history'))).toEqual([
    '0 - create /shell "from a page"',
    '1 - get /shell',
    '2 - ls /',
    '3 - history',
  ]);
});

it('the shell returns zkCli.sh’s exit code, and records the outcome of a write', async () => {
  const refused = await run(null, 'create /absent/below x');
  expect(refused).toMatchObject({ exitCode: 1, code: 'NONODE' });
  expect(said(refused)).toEqual(['Node does not exist: /absent/below']);
  const all = await records();
  const write = all.find(({ path }) => path === '/absent/below');
  expect(write).toMatchObject({ kind: 'write', op: 'create', newSha256: expect.any(String) });
  expect(all.find(({ kind, of }) => kind === 'outcome' && of === write?.seq)).toMatchObject({
    outcome: 'NONODE',
  });
  expect(await run(null, 'nonsense')).toMatchObject({ exitCode: 127, code: null });
});

it('the shell does not record reads and invalid lines', async () => {
  const before = (await records()).length;
  for (const line of ['get /', 'create', 'set -v', 'help', '']) await run(null, line);
  expect((await records()).length).toBe(before);
});

it('the shell writes only what the safe mode allows', async () => {
  const { session } = await run(null, 'create /guarded x');
  await chooseGuard({ action: 'protect', prefixes: ['/guarded/deep'] });
  const stopped = await post('/api/shell', { session, line: 'deleteall /guarded' });
  expect(stopped.json<Fault>()).toMatchObject({ code: 'PROTECTED', about: '/guarded/deep' });
  await chooseGuard({ action: 'protect', prefixes: [] });
  await chooseGuard({ action: 'mode', mode: 'review' });
  const unseen = await post('/api/shell', { session, line: 'set /guarded y' });
  expect(unseen.json<Fault>().code).toBe('REVIEW_NEEDED');
  expect(said(await run(session, 'get /guarded'))).toEqual(['x']);
  await run(session, 'set /guarded y', { reviewed: true });
  expect(said(await run(session, 'get /guarded'))).toEqual(['y']);
  await chooseGuard({ action: 'mode', mode: 'open' });
});

it('the shell refuses a redo that has become a write since it was sent, and records a known one', async () => {
  const { session } = await run(null, 'create /redone x');
  // Simulate a race: after the server has inspected `redo 1` but before it runs it, a `set` becomes history entry 1.
  const held = vi.spyOn(ShellSession.prototype, 'run');
  held.mockImplementationOnce(async function (this: ShellSession, ...call) {
    held.mockRestore();
    await run(session, 'set /redone y');
    return this.run(...call);
  });
  const refused = await post('/api/shell', { session, line: 'redo 1' });
  expect(refused.status, refused.text).toBe(400);
  const writesTo = async (path: string) =>
    (await records()).filter((each) => each.kind === 'write' && each.path === path).length;
  expect(await writesTo('/redone')).toBe(2);
  await run(session, 'redo 1');
  expect(await writesTo('/redone')).toBe(3);
});

it('the shell sends watch events to a waiting page', async () => {
  const { session } = await run(null, 'create /watched x');
  expect(await run(session, 'get -w /watched')).toMatchObject({ watches: true });
  const waiting = post('/api/shell/events', { session });
  await run(null, 'set /watched y');
  const { lines } = (await waiting).json<ShellEvents>();
  const last =
    lines.length > 0 ? lines : (await post('/api/shell/events', { session })).json<ShellEvents>().lines;
  expect(last.map(textOf).join('\n')).toContain('type:NodeDataChanged path:/watched');
});

it('the shell completes commands, options and paths', async () => {
  await run(null, 'create /complete-one x');
  await run(null, 'create /complete-two x');
  const complete = async (text: string) =>
    (await post('/api/shell/complete', { session: null, text })).json<ShellCompletions>();
  expect(await complete('get')).toMatchObject({
    start: 0,
    words: ['get', 'getAcl', 'getAllChildrenNumber', 'getEphemerals'],
    common: 'get',
  });
  expect(await complete('get -')).toMatchObject({ start: 4, words: ['-b', '-s', '-w', '-x'] });
  expect(await complete('get /compl')).toMatchObject({
    start: 4,
    words: ['/complete-one', '/complete-two'],
    common: '/complete-',
  });
  expect(await complete('get /absent/x')).toMatchObject({ words: [], total: 0 });
});

it('the shell explains commands that need a terminal, and cuts very long output', async () => {
  const left = await run(null, 'quit');
  expect(left).toMatchObject({ terminalOnly: 'quit', exitCode: 1, code: null });
  expect(said(left)).toEqual(['quit is available only in a terminal. Leave the page instead.']);
  // Create the nodes with a separate client, because the page is rate-limited to 50 writes a second.
  const client = new ZooKeeper(dashboard.member);
  await client.connect();
  await client.create('/many');
  await Promise.all(Array.from({ length: 2_100 }, (_, index) => client.create(`/many/${index}`)));
  await client.close();
  const { session } = await run(null, 'sync /many');
  const listed = await run(session, 'ls -R /many');
  expect(listed).toMatchObject({ cut: 'lines' });
  expect(listed.lines).toHaveLength(2_000);
});

it('the shell closes the session unused longest for a new one, and its page gets another session', async () => {
  const first = await run(null, 'create -e /first-page x');
  for (let page = 0; page < 16; page += 1) await run(null, 'help');
  const again = await run(first.session, 'getEphemerals');
  expect(again.session).not.toBe(first.session);
  expect(said(again)).toEqual(['[]']);
});

it('the shell does not share one browser’s session with another', async () => {
  const { session } = await run(null, 'addauth digest ada:secret');
  const other = await enter(dashboard);
  const sent = await post('/api/shell', { session, line: 'whoami' }, other);
  expect(said(sent.json<ShellResult>()).join()).not.toContain('ada');
  expect((await post('/api/shell/events', { session }, other)).status).toBe(404);
});
