// @module-tag ci
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePort } from '../../../e2e/harness/free-port.ts';
import type { CliArguments } from '../src/commands/cli/cli-arguments.ts';
import { ShellHistoryFile } from '../src/commands/cli/history-file.ts';
import { UsageError } from '../src/flags/usage-error.ts';
import { type Ended, launcher, run } from './built.ts';
import { parseCliArguments } from './parse-arguments.ts';

let folder: string;
let server: RunningServer;
let address: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cli-'));
  const config = { dataDir: join(folder, 'data'), clientPort: '0', clientPortAddress: '127.0.0.1' };
  server = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
  address = `127.0.0.1:${server.clientPort}`;
});

afterAll(async () => {
  await server.stop();
  rmSync(folder, { recursive: true });
});

const single = (...words: string[]) => run(launcher, ['cli', '-server', address, ...words]);
const lastLine = ({ stdout }: Ended) => stdout.trimEnd().split('\n').at(-1);

async function piped(text: string | Buffer, ...options: string[]): Promise<Ended> {
  const child = spawn(process.execPath, [launcher, 'cli', '-server', address, ...options]);
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (more: string) => {
    stdout += more;
  });
  child.stderr.setEncoding('utf8').on('data', (more: string) => {
    stderr += more;
  });
  child.stdin.end(text);
  const [code] = (await once(child, 'close')) as [number | null];
  return { code, stdout, stderr };
}

describe('vivarium cli arguments', () => {
  const plain: CliArguments = {
    server: 'localhost:2181',
    connectConfig: null,
    ensemble: null,
    timeoutMs: 30_000,
    acceptReadOnly: false,
    clientConfiguration: null,
    isJson: false,
    allowsUnchecked: false,
    command: null,
  };

  it.each<[string[], Partial<CliArguments>]>([
    [[], {}],
    [['-server', 'a:1,b:2/app'], { server: 'a:1,b:2/app' }],
    [['-timeout', '5000', '-r', '-waitforconnection'], { timeoutMs: 5_000, acceptReadOnly: true }],
    [['-client-configuration', 'client.cfg'], { server: null, clientConfiguration: 'client.cfg' }],
    [
      ['--connect-config', 'vivarium.yaml', '--ensemble', 'prod'],
      { server: null, connectConfig: 'vivarium.yaml', ensemble: 'prod' },
    ],
    [['--connect=a:1'], { server: 'a:1' }],
    [['--allow-unchecked'], { allowsUnchecked: true }],
    [['--json', 'ls', '-s', '/'], { isJson: true, command: ['ls', '-s', '/'] }],
  ])('%j are accepted', (args, fields) => {
    expect(parseCliArguments(args)).toEqual({ ...plain, ...fields });
  });

  it.each([
    [['-server']],
    [['--input', 'file', 'get', '/a']],
    [['--output', 'file']],
    [['--json', '--output', '-', 'get', '/a']],
    [['-timeout', 'soon']],
    [['-fly']],
    [['-client-configuration']],
    [['--connect-config', 'a.yaml', '-server', 'zk1']],
    [['--connect-config', 'a.yaml', '-client-configuration', 'b.cfg']],
    [['--ensemble', 'prod']],
  ])('%j are refused', (args) => {
    expect(() => parseCliArguments(args)).toThrow(UsageError);
  });
});

describe('vivarium cli with a single command', () => {
  it('prints the result last and exits with 0', async () => {
    const made = await single('create', '/once', 'two words');
    expect(made).toMatchObject({ code: 0, stderr: 'Created /once\n' });
    const read = await single('get', '/once');
    expect(read.code).toBe(0);
    expect(lastLine(read)).toBe('two words');
  });

  it.each([
    [['get', '/absent'], 1, /^Node does not exist: \/absent\n$/],
    [['get'], 1, /^get \[-s\] \[-w\] \[-b\] \[-x\] path\n$/],
    [['nonsense'], 127, /Command not found: Command not found nonsense\n$/],
  ])('returns the exit code and the message of %j', async (words, code, stderr) => {
    const ended = await single(...words);
    expect(ended.code).toBe(code);
    expect(ended.stderr).toMatch(stderr);
  });

  it('prints a JSON object with --json', async () => {
    const found = JSON.parse(
      lastLine(await run(launcher, ['cli', '-server', address, '--json', 'ls', '/']))!,
    );
    expect(found).toMatchObject({
      command: 'ls',
      exitCode: 0,
      result: { path: '/', children: expect.any(Array) },
    });
    const refused = await run(launcher, ['cli', '-server', address, '--json', 'get', '/absent']);
    expect(refused).toMatchObject({ code: 1, stderr: '' });
    expect(JSON.parse(lastLine(refused)!)).toMatchObject({
      command: 'get',
      exitCode: 1,
      error: 'Node does not exist: /absent',
      code: 'NONODE',
      meaning: 'The znode does not exist. Create it (or its parent) first.',
    });
  });
});

it('vivarium cli resolves paths below the chroot, and skips a member that is down', async () => {
  await single('create', '/below');
  const dead = await freePort();
  const below = `127.0.0.1:${dead},${address}/below`;
  await run(launcher, ['cli', '-server', below, 'create', '/child', 'x']);
  expect(lastLine(await single('get', '/below/child'))).toBe('x');
  const kept = await run(launcher, ['cli', '-server', below, 'delete', '/']);
  expect(kept).toMatchObject({ code: 1, stderr: 'Arguments are not valid : /\n' });
});

it('vivarium cli reads commands from standard input and exits with 1 if one of them fails', async () => {
  const ended = await piped('create /piped x\nget /piped\n\nget /absent\n');
  expect(ended.stdout).toContain('Welcome to ZooKeeper!\n');
  expect(lastLine(ended)).toBe('x');
  expect(ended.stderr).toBe('Created /piped\nNode does not exist: /absent\n');
  expect(ended.code).toBe(1);
  expect((await piped('get /absent\nquit\nget /piped\n')).code).toBe(1);
  const continued = await piped('get /absent\nget /piped\n');
  expect([continued.code, lastLine(continued)]).toEqual([1, 'x']);
  expect(continued.stderr).toContain('Exiting with 1, because line 1 failed.');
  expect((await piped('get /absent\nls /\nquit\n')).code).toBe(1);
  expect((await piped('get /piped\nls /\n')).code).toBe(0);
});

it.each(['utf8', 'utf16le'] as const)('vivarium cli runs a script that Windows saved as %s', async (name) => {
  const ended = await piped(Buffer.from(`\ufeffcreate /${name} 订单\r\nget /${name}\r\n`, name));
  expect([ended.code, lastLine(ended)]).toEqual([0, '订单']);
});

it('vivarium cli names a line in GBK instead of storing it garbled', async () => {
  const ended = await piped(
    Buffer.from('# \xb6\xa9\ncreate /gbk \xb6\xa9\xb5\xa5\ncreate /after-gbk\n', 'latin1'),
  );
  expect(ended.stderr).toContain('Stopped before line 2, which is not UTF-8');
  expect([ended.code, ended.stderr.includes('Created')]).toEqual([1, false]);
});

it('vivarium cli runs nothing of a script in UTF-16 without a byte order mark', async () => {
  const ended = await piped(Buffer.from('create /unmarked\n', 'utf16le'));
  expect([ended.code, ended.stderr]).toEqual([1, expect.stringContaining('without a byte-order mark')]);
});

it('reconfig -file reads the servers from a file in UTF-16', async () => {
  const path = join(folder, 'members.cfg');
  writeFileSync(path, '\ufeffserver.1=127.0.0.1:1:2;3\r\n', 'utf16le');
  // Only the server can give this answer.
  expect((await single('reconfig', '-file', path)).stderr).toMatch(/^KeeperErrorCode = /m);
});

it('vivarium cli runs a script whose remarks alone are in Latin-1', async () => {
  const script = 'create /remarks x\nset /remarks y # café\n// réglages\nget /remarks\n';
  const ended = await piped(Buffer.from(script, 'latin1'));
  expect([ended.code, lastLine(ended)]).toEqual([0, 'y']);
});

it('vivarium cli reports a missing server in one sentence and exits with 1', async () => {
  const ended = await run(launcher, [
    'cli',
    '-server',
    `127.0.0.1:${await freePort()}`,
    '-timeout',
    '500',
    'ls',
    '/',
  ]);
  expect(ended.code).toBe(1);
  expect(ended.stderr).toMatch(/^KeeperErrorCode = ConnectionLoss: No session could be opened in time/);
});

it('a connection that succeeds during its diagnosis reports no problem', async () => {
  const sockets: Socket[] = [];
  // The session gets through only when the diagnosis has connected, and the diagnosis gets no answer.
  const gate = createServer((socket) => {
    sockets.push(socket.on('error', () => undefined));
    const [session] = sockets;
    if (sockets.length !== 2 || session === undefined) return;
    const upstream = connect(Number(server.clientPort), '127.0.0.1').on('error', () => undefined);
    sockets.push(upstream);
    session.pipe(upstream).pipe(session);
  });
  await once(gate.listen(0, '127.0.0.1'), 'listening');
  const { port } = gate.address() as AddressInfo;
  const ended = await run(launcher, ['cli', '-server', `127.0.0.1:${port}`, 'ls', '/zookeeper']);
  for (const socket of sockets) socket.destroy();
  gate.close();
  expect(ended).toMatchObject({ code: 0, stderr: '' });
});

it('the history file is readable by its owner only, has no credentials, and starts with the newest line', {
  tags: ['needs-posix'],
}, async () => {
  const path = join(folder, 'history');
  const file = await ShellHistoryFile.open(path);
  for (const line of ['ls /', 'ls /', ' addauth digest ada:secret', '', 'get /a']) await file.add(line);
  expect(readFileSync(path, 'utf8')).toBe('ls /\nget /a\n');
  expect(statSync(path).mode & 0o777).toBe(0o600);
  expect((await ShellHistoryFile.open(path)).newestFirst).toEqual(['get /a', 'ls /']);
});

it('carries the exact bytes of a value through files, standard input and standard output', async () => {
  const bytes = Buffer.from(Array.from({ length: 300_000 }, (_, index) => index % 256));
  const file = join(folder, 'value');
  await piped(bytes, '--input', '-', 'create', '/exact');
  await single('--output', file, 'get', '/exact');
  expect((await single('--output', file, 'get', '/absent')).code).toBe(1);
  expect(readFileSync(file).equals(bytes)).toBe(true);
  writeFileSync(file, '值\r\n ');
  await single('--input', file, 'set', '-v', '0', '/exact');
  expect((await single('--output', '-', 'get', '-s', '/exact')).stdout).toBe('值\r\n ');
});
