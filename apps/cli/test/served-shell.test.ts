// @module-tag ci
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { apiError } from '@vivarium/base';
import { ZooKeeper } from '@vivarium/client';
import { SHELL_LINES_MAX } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Desktop, SAVED, startStandalone } from '../../server/test/connections/desktop.ts';
import { serveFile } from '../../server/test/main/team/team-server.ts';
import type { CommandApi } from '../src/client/command-api.ts';
import { ServedShell } from '../src/commands/cli/served-shell.ts';
import { Terminal } from '../src/terminal/terminal.ts';
import { launcher, run } from './built.ts';

const YAML = `ensembles:
  - { name: test, connect: MEMBER, watch: { adminPort: 0 }, mask: [/app/secret], writes: { protect: [/guarded] } }
access:
  - { role: admin, to: token:ops, on: '*' }
  - { role: viewer, to: token:guest, on: '*' }
`;
let served: Awaited<ReturnType<typeof serveFile>>;
let zk: ZooKeeper;

beforeAll(async () => {
  served = await serveFile(YAML, ['ops', 'guest']);
  zk = new ZooKeeper(/connect: ([^,]+)/.exec(readFileSync(served.file, 'utf8'))?.[1] ?? '');
  for (const path of ['/app', '/app/secret', '/guarded']) await zk.create(path, `old${path}`);
});
afterAll(async () => {
  await zk.close();
  await served.close();
});

const cli = (who: string, args: readonly string[], input?: string) =>
  run(
    launcher,
    ['cli', '--url', served.url, '--ensemble', 'test', ...args],
    { VIVARIUM_TOKEN: served.tokenOf(who) ?? '' },
    input,
  );
const valueAt = async (path: string) => Buffer.from((await zk.getData(path)).data ?? []).toString();

it('writes with an audit record and an undo, and prints only the output on standard output', async () => {
  expect(await cli('ops', ['set', '/app', 'a "b" c'])).toEqual({
    code: 0,
    stdout: '',
    stderr: expect.stringContaining('undo'),
  });
  expect(await cli('guest', ['get', '/app'])).toEqual({ code: 0, stdout: 'a "b" c\n', stderr: '' });
  expect((await served.as('ops').get('/api/c/test/audit')).text).toContain('token:ops');
});

it('gives a viewer neither a masked value nor a write', async () => {
  const { code, stdout, stderr } = await cli(
    'guest',
    [],
    'get /app/secret\ngrep old /app\nset /app/secret x\nls /app\n',
  );
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('requires the editor role')]);
  expect(stdout + stderr).not.toContain('old/app/secret');
  expect(await valueAt('/app/secret')).toBe('old/app/secret');
});

it('writes to a protected path only if --confirm names it', async () => {
  const set = ['set', '/guarded', 'new'];
  expect(await cli('ops', ['--write', '--confirm', '/app', ...set])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('--confirm /guarded'),
  });
  expect(await valueAt('/guarded')).toBe('old/guarded');
  expect((await cli('ops', ['--confirm', '/guarded', ...set])).code).toBe(0);
  expect(await valueAt('/guarded')).toBe('new');
});

it('exits with 1 if the output is cut, and deletes a large subtree only with --write', async () => {
  await zk.create('/many', '');
  await Promise.all(
    Array.from({ length: SHELL_LINES_MAX + 1 }, (_, number) => zk.create(`/many/${number}`, '')),
  );
  expect(await cli('guest', ['ls', '-R', '/many'])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('was cut'),
  });
  expect(await cli('ops', ['deleteall', '/many'])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/This deletes [\d,]+ znodes\. .*--write/),
  });
  expect(await zk.exists('/many/0')).not.toBeNull();
  expect((await cli('ops', ['--write', 'deleteall', '/many'])).code).toBe(0);
  expect(await zk.exists('/many')).toBeNull();
});

it('ends its session, with its ephemeral znodes, when it exits', async () => {
  expect((await cli('ops', [], '# a comment\ncreate -e /mine\nstat /mine\n')).code).toBe(0);
  expect(await zk.exists('/mine')).toBeNull();
});

it.each([[['--json']], [['--input', '-']], [['--output', '-']], [['--reveal']]])(
  'refuses %j',
  async (flags) => {
    expect(await cli('ops', [...flags, 'get', '/app'])).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining('not available'),
    });
  },
);

it('obeys the lock of a saved connection, with or without a running up', async () => {
  const { address } = await startStandalone('app');
  const desktop = await Desktop.start(SAVED);
  const saved = ['cli', '--ensemble', await desktop.add(address, { tag: 'PROD' }), '--data', desktop.dataDir];
  for (const value of ['running', 'stopped']) {
    expect(await run(launcher, [...saved, 'set', '/app', value])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('--unlock'),
    });
    expect((await run(launcher, [...saved, '--unlock', 'a planned change', 'set', '/app', value])).code).toBe(
      0,
    );
    expect((await run(launcher, [...saved, 'get', '/app'])).stdout).toBe(`${value}\n`);
    if (value === 'running') await desktop.stop();
  }
});

it('zkCli.sh ignores the variables that name an ensemble', { tags: ['needs-posix'] }, async () => {
  const env = { VIVARIUM_URL: 'invalid', VIVARIUM_ENSEMBLE: 'prod' };
  // The misplaced option ends both commands before they connect.
  const args = ['--output', '-', 'ls', '/'];
  expect((await run(launcher, ['cli', ...args], env)).stderr).toContain('from VIVARIUM_URL');
  expect((await run(join(launcher, '../zkCli.sh'), args, env)).stderr).toBe(
    'vivarium cli: --output requires the get command\n',
  );
});

it('sends a line again that the rate limit has rejected', async () => {
  const post = vi.fn().mockRejectedValueOnce(apiError('SLOW_DOWN'));
  post.mockResolvedValue({ session: 's', lines: [], cut: null, terminalOnly: null, exitCode: 0 });
  const shell = new ServedShell({ post } as unknown as CommandApi, 's', {}, new Terminal(process));
  expect(await shell.serve('set /app 1')).toBe(0);
  expect(post.mock.calls.map(([, { line }]) => line)).toEqual(['set /app 1', 'set /app 1']);
});
