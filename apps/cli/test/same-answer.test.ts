// @module-tag ci
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { StatusReport } from '@vivarium/contract';
import { type Dashboard, startDashboard } from '@vivarium/server';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Desktop } from '../../server/test/connections/desktop.ts';
import { serveFile } from '../../server/test/main/team/team-server.ts';
import { start } from './in-terminal.ts';
import { writeFiles } from './transfer/terminal.ts';

const YAML = `ensembles:
  - { name: test, connect: MEMBER, watch: { adminPort: 0 }, mask: [/vault] }
access:
  - { role: admin, to: token:ops, on: '*' }
  - { role: viewer, to: token:guest, on: '*' }
`;
const SECRET = 'hunter2';
const KNOWN_SECRET = '/config/users/ada';
const dir = mkdtempSync(join(tmpdir(), 'vivarium-same-'));
let served: Awaited<ReturnType<typeof serveFile>>;
let up: Dashboard;
let address: string;
let zk: ZooKeeper;
let waiter: ZooKeeper;

const WAYS = ['direct', 'up', 'team'] as const;
type Way = (typeof WAYS)[number] | 'viewer';

function launch(way: Way, args: readonly string[], input?: string) {
  const team = ['--url', served.url, '--ensemble', 'test'];
  const direct = ['--connect', address, '--admin-port', '0', '--data', join(dir, way)];
  const env = { VIVARIUM_TOKEN: served.tokenOf(way === 'viewer' ? 'guest' : 'ops') };
  return start([...args, ...(way === 'direct' || way === 'up' ? direct : team)], env, input);
}

async function ask(way: Way, ...args: string[]) {
  const { code, stdout, stderr } = await launch(way, [...args, '--json']).ended;
  expect(stdout, stderr).not.toBe('');
  return { code, ...JSON.parse(stdout) };
}

/** Runs a command that follows, and makes each change after the line of the previous one. */
async function follow(way: Way, args: readonly string[], changes: readonly (() => Promise<unknown>)[]) {
  const command = launch(way, [...args, '--json']);
  for (const [index, change] of [...changes, async () => undefined].entries()) {
    await expect.poll(() => command.objects().length > index || command.printed.stderr).toBe(true);
    await change();
  }
  const { code, stderr } = await command.interrupt();
  return { code, stderr, lines: command.objects().map(({ time: _, ...line }) => line) };
}

const setThrice = (path: string) =>
  zk.multi().setData(path, 'b1').setData(path, 'b2').setData(path, 'b3').commit();
const valueAt = async (path: string) => Buffer.from((await zk.getData(path)).data ?? []).toString();

beforeAll(async () => {
  served = await serveFile(YAML, ['ops', 'guest']);
  address = /connect: ([^,]+)/.exec(readFileSync(served.file, 'utf8'))?.[1] ?? '';
  up = await startDashboard({
    connect: address,
    port: 0,
    adminPort: 0,
    dataDir: join(dir, 'up'),
    print() {},
  });
  [zk, waiter] = [new ZooKeeper(address), new ZooKeeper(address)];
  for (const path of [
    '/locks',
    '/locks/billing',
    '/election',
    '/vault',
    '/vault/lock',
    '/config',
    '/config/users',
  ])
    await zk.create(path);
  for (const path of ['/vault/key', KNOWN_SECRET]) await zk.create(path, SECRET);
  const mode = 'ephemeralSequential';
  await zk.create('/locks/billing/lock-', 'first', { mode });
  await waiter.create('/locks/billing/lock-', 'second', { mode });
  await waiter.create('/election/latch-', 'second', { mode });
  await zk.create('/vault/lock/lock-', SECRET, { mode });
  for (const way of ['up', 'team'] as const)
    await vi.waitUntil(async () => (await launch(way, ['locks']).ended).code === 0, { timeout: 30_000 });
});
afterAll(async () => {
  await Promise.all([zk.close(), waiter.close(), up.close()]);
  await served.close();
  rmSync(dir, { recursive: true, maxRetries: 5 });
});

const idOf = ({ state }: ZooKeeper): string => ('sessionId' in state ? state.sessionId : '');
const participant = (client: ZooKeeper, value: string) => ({
  value,
  session: idOf(client),
  address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
});

interface Question {
  /** Returns the answer without the fields that depend on the time or on the way. */
  readonly ask: (way: Way) => Promise<unknown>;
  readonly expected: () => object;
}

const QUESTIONS: Readonly<Record<string, Question>> = {
  'status --safe-to-stop': {
    async ask(way) {
      const { code, answer, text } = await ask(way, 'status', '--safe-to-stop', address);
      return { code, answer, text };
    },
    expected: () => ({ code: 2, answer: 'unsafe' }),
  },
  watch: {
    ask: (way) =>
      follow(
        way,
        ['watch', '/one'],
        [() => zk.create('/one', 'a'), () => setThrice('/one'), () => zk.delete('/one')],
      ),
    expected: () => ({
      code: 0,
      lines: [
        { event: 'current', withheld: 'gone' },
        { event: 'created', version: 0, value: 'a' },
        { event: 'changed', version: 3, value: 'b3', skipped: 2 },
        { event: 'deleted' },
      ],
    }),
  },
  'watch --recursive': {
    async ask(way) {
      await zk.create('/many', 'top');
      await zk.create('/many/old');
      return follow(
        way,
        ['watch', '/many', '--recursive'],
        [() => setThrice('/many/old'), () => zk.delete('/many/old'), () => zk.delete('/many')],
      );
    },
    expected: () => ({
      code: 0,
      lines: [
        { event: 'current', path: '/many', value: 'top' },
        { event: 'changed', path: '/many/old', value: 'b3', skipped: 2 },
        { event: 'deleted', path: '/many/old' },
        { event: 'deleted', path: '/many' },
      ],
    }),
  },
  'watch of a known secret': {
    ask: (way) => follow(way, ['watch', KNOWN_SECRET], []),
    expected: () => ({ lines: [{ value: null, withheld: 'masked' }] }),
  },
  'watch --reveal': {
    ask: (way) => follow(way, ['watch', KNOWN_SECRET, '--reveal'], []),
    expected: () => ({ lines: [{ value: SECRET }] }),
  },
  'clients PATH': {
    ask: async (way) => ({ ...(await ask(way, 'clients', '/election')), time: null }),
    expected: () => ({ code: 0, sessions: [{ session: idOf(waiter), ephemerals: 2 }] }),
  },
  'clients ID': {
    ask: async (way) => ({ ...(await ask(way, 'clients', idOf(zk))), time: null }),
    expected: () => ({ code: 0, sessions: [{ session: idOf(zk) }] }),
  },
  locks: {
    async ask(way) {
      const [locks, election] = [await ask(way, 'locks', '/locks'), await ask(way, 'locks', '/election')];
      return [locks, election].map((each) => ({ ...each, time: null }));
    },
    expected: () => [
      {
        code: 0,
        locks: [
          { kind: 'lock', holders: [participant(zk, 'first')], waiters: [participant(waiter, 'second')] },
        ],
      },
      { code: 0, locks: [{ kind: 'election', holders: [participant(waiter, 'second')], waiters: [] }] },
    ],
  },
  undo: {
    async ask(way) {
      await zk.create('/edited');
      await zk.create('/edited/a', 'old');
      const source = writeFiles(join(dir, 'source'), { a: 'new', b: 'added' });
      const { job } = await ask(way, 'import', source, '--target', '/edited', '--write');
      const [listed] = (await ask(way, 'undo')).changes;
      const { id: _, ...preview } = await ask(way, 'undo', job.undo, '--dry-run', '--diff');
      const declined = await launch(way, ['undo', job.undo], 'no\n').ended;
      const kept = await valueAt('/edited/a');
      // The printed command must work as it is.
      const env = { VIVARIUM_TOKEN: served.tokenOf('ops') };
      const done = await start(job.undoCommand.split(' ').slice(1), env, 'edited\n').ended;
      const values = [kept, await valueAt('/edited/a'), await zk.exists('/edited/b')];
      await zk.delete('/edited/a');
      await zk.delete('/edited');
      const ending = done.stdout
        .split('\n')
        .slice(-3, -1)
        .map((line) => line.replace(/(vivarium undo) .*/, '$1'));
      const first = { isSame: listed.id === job.undo, op: listed.op, path: listed.path };
      return { first, preview, codes: [declined.code, done.code], values, ending };
    },
    expected: () => ({
      first: { isSame: true, op: 'import', path: '/edited' },
      preview: {
        code: 0,
        rows: [
          { op: 'delete', path: '/edited/b', diff: ['- added'] },
          { op: 'change', path: '/edited/a', diff: ['- new', '+ old'] },
        ],
      },
      codes: [1, 0],
      values: ['new', 'old', null],
      ending: ['Undid 2 writes.', 'To undo this, run: vivarium undo'],
    }),
  },
};

it.each(Object.entries(QUESTIONS))(
  '%s gives the same answer directly, through a running up and through a team server',
  async (_, question) => {
    const direct = await question.ask('direct');
    expect(direct).toMatchObject(question.expected());
    expect(await question.ask('up')).toEqual(direct);
    expect(await question.ask('team')).toEqual(direct);
  },
);

it('status --safe-to-stop exits with 0 through a team server while all three voters are in sync', async () => {
  const desktop = await Desktop.start({ size: { voters: 3, observers: 0 } });
  const report = () => desktop.ask<StatusReport>('/ensemble/status');
  await expect.poll(async () => (await report()).state).toBe('serving');
  const { members } = await report();
  const team = await serveFile(YAML.replace('MEMBER', `"${members.map(({ name }) => name).join()}"`), [
    'ops',
    'guest',
  ]);
  onTestFinished(() => team.close());
  const follower = members.find(({ mode }) => mode === 'follower')!.name;
  const { code, stdout } = await start(
    ['status', '--safe-to-stop', follower, '--wait', '20s', '--url', team.url, '--ensemble', 'test'],
    { VIVARIUM_TOKEN: team.tokenOf('guest') },
  ).ended;
  expect([code, stdout]).toEqual([0, expect.stringContaining(`Safe to stop ${follower}? Yes\n`)]);
});

it('clients --sort load puts the busiest client first in all three ways', async () => {
  const reading = setInterval(() => void waiter.exists('/locks'), 20);
  const answers = await Promise.all(WAYS.map((way) => ask(way, 'clients', '--sort', 'load'))).finally(() =>
    clearInterval(reading),
  );
  for (const { code, sessions } of answers) {
    expect([code, sessions[0].session]).toEqual([0, idOf(waiter)]);
    expect(sessions[0].requestsPerSecond).toBeGreaterThan(2);
  }
});

describe("a viewer's token", () => {
  it.each([['/vault/key'], ['/vault', '--recursive']])(
    'gets no masked value from watch %s',
    async (...args) => {
      const { lines } = await follow('viewer', ['watch', ...args], [() => zk.setData('/vault/key', SECRET)]);
      expect(lines.at(-1)).toMatchObject({ event: 'changed', value: null, withheld: 'masked' });
      expect(JSON.stringify(lines)).not.toContain(SECRET);
    },
  );

  it('cannot reveal a masked value, which an admin can with an audit record', async () => {
    const refused = await launch('viewer', ['watch', '/vault/key', '--reveal']).ended;
    expect(refused).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining('role') });
    expect((await follow('team', ['watch', '/vault/key', '--reveal'], [])).lines).toMatchObject([
      { value: SECRET },
    ]);
    expect((await served.as('ops').get('/api/c/test/audit?op=reveal')).text).toContain('/vault/key');
  });

  it('gets neither masked values nor session IDs from locks and clients', async () => {
    const answers = [await ask('viewer', 'locks'), await ask('viewer', 'clients', '/vault')];
    const alias = expect.stringMatching(/^s-/);
    expect(answers[0].locks.at(-1)).toMatchObject({
      path: '/vault/lock',
      holders: [{ value: null, session: alias }],
    });
    expect(answers[1].sessions).toMatchObject([{ session: alias }]);
    expect(JSON.stringify(answers)).not.toMatch(new RegExp(`${SECRET}|0x`));
  });

  it('gets no masked value from the preview of an undo, and cannot undo', async () => {
    const { stderr } = await launch('team', [
      'import',
      writeFiles(join(dir, 'vault'), { key: 'other' }),
      '--target',
      '/vault',
      '--write',
    ]).ended;
    const [{ id }] = (await ask('team', 'undo')).changes;
    const { code, ...preview } = await ask('viewer', 'undo', id, '--diff', '--write');
    expect([code, preview.rows], stderr).toMatchObject([1, [{ path: '/vault/key', reason: 'masked' }]]);
    expect(JSON.stringify(preview)).not.toContain(SECRET);
    expect(await valueAt('/vault/key')).toBe('other');
  });
});

// This stops the server, so it comes last.
it('status --watch reports the same changes of mode in all three ways', async () => {
  const commands = WAYS.map((way) => launch(way, ['status', '--watch', '--json']));
  const modesOf = ({ objects }: (typeof commands)[number]) =>
    objects().flatMap(({ type, member, mode, text }) => (type === 'mode' ? { member, mode, text } : []));
  const all = (count: (command: (typeof commands)[number]) => number) =>
    expect.poll(() => Math.min(...commands.map(count)));
  await all(({ objects }) => objects().length).toBe(1);
  await served.member.stop();
  await all((command) => modesOf(command).length).toBe(1);
  await served.member.start();
  await all((command) => modesOf(command).length).toBe(2);
  const ended = await Promise.all(commands.map(({ interrupt }) => interrupt()));
  expect(ended.map(({ code }) => code)).toEqual([0, 0, 0]);
  const [direct, ...others] = commands.map(modesOf);
  expect(direct).toMatchObject([{ mode: 'down' }, { mode: 'standalone' }]);
  expect(others).toEqual([direct, direct]);
});
