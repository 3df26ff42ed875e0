// @module-tag ci
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { GuardView } from '@vivarium/contract';
import { expect, it, onTestFinished } from 'vitest';
import {
  Desktop,
  formOf,
  SAVED,
  startStandalone,
  temporaryFolder,
} from '../../server/test/connections/desktop.ts';
import { launcher, run } from './built.ts';
import { writeFiles } from './transfer/terminal.ts';

const vivarium = (args: readonly string[], env: Record<string, string> = {}) => run(launcher, args, env);
const direct = (address: string): string[] => ['--connect', address, '--admin-port', '0'];
const lockOf = ({ dataDir }: Desktop) => JSON.parse(readFileSync(join(dataDir, 'vivarium.lock'), 'utf8'));

async function importing(...flags: string[]) {
  const source = writeFiles(await temporaryFolder(), { key: 'new' });
  return vivarium(['import', source, '--target', '/app', ...flags]);
}

async function hasKey(address: string): Promise<boolean> {
  const zk = new ZooKeeper(address);
  onTestFinished(() => zk.close());
  return (await zk.exists('/app/key')) !== null;
}

it('status gives the same answer directly, through a running up, with --url and for a saved connection', async () => {
  const { address } = await startStandalone('app');
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(address);
  const { url, token } = lockOf(desktop);
  const answer = async (flags: readonly string[], env: Record<string, string> = {}) => {
    const { code, stdout, stderr } = await vivarium(['status', '--json', ...flags], env);
    return { code, stderr, report: stdout.replace(/"(zxid|clients)": .*/g, '') };
  };
  const expected = await answer(direct(address));
  expect(expected).toMatchObject({ code: 0, stderr: '', report: expect.stringContaining('standalone') });
  const saved = ['--ensemble', name, '--data', desktop.dataDir];
  expect(await answer(saved)).toEqual(expected);
  expect(await answer(['--url', url, '--ensemble', name], { VIVARIUM_TOKEN: token })).toEqual(expected);
  expect((await answer(['--url', url, '--ensemble', 'other'], { VIVARIUM_TOKEN: token })).stderr).toContain(
    'has no ensemble "other"',
  );
  await desktop.stop();
  expect(await answer(saved)).toEqual(expected);
  expect((await answer(['--ensemble', 'other', '--data', desktop.dataDir])).stderr).toContain(
    `Use one of ${name}`,
  );
});

it('takes the ensemble from the environment only if no flag names one, and says so', async () => {
  const [one, other] = [await startStandalone('app'), await startStandalone('app')];
  const env = { VIVARIUM_CONNECT: one.address };
  expect(await vivarium(['status', '--admin-port', '0'], env)).toEqual({
    code: 0,
    stdout: expect.stringContaining(one.address),
    stderr: `Using --connect ${one.address} from VIVARIUM_CONNECT\n`,
  });
  expect(await vivarium(['status', ...direct(other.address)], env)).toEqual({
    code: 0,
    stdout: expect.stringContaining(other.address),
    stderr: '',
  });
  expect((await vivarium(['backup', '--list', '--to', await temporaryFolder()], env)).stderr).toBe('');
  expect((await vivarium(['demo'], env)).stderr).toContain('specify the ensemble');
});

it.each([
  [['doctor', '--url', 'http://127.0.0.1:1', '--ensemble', 'a'], 'needs a direct connection'],
  [['backup', '--to', 'x', '--url', 'http://127.0.0.1:1', '--ensemble', 'a'], 'needs a direct connection'],
  [['restore', '--subtree', '/a', '--ensemble', 'a'], 'specify the ensemble with --connect'],
  [['status', '--ensemble', 'a', '--kerberos'], '--kerberos cannot be combined with a saved connection'],
])('rejects %j', async (args, message) => {
  expect((await vivarium(args)).stderr).toContain(message);
});

it('an import goes through the running up, whose token is private and ends with it', {
  tags: ['needs-posix'],
}, async () => {
  const { address, port } = await startStandalone('app');
  const desktop = await Desktop.start({ connect: address });
  const { token } = lockOf(desktop);
  expect(statSync(join(desktop.dataDir, 'vivarium.lock')).mode & 0o077).toBe(0);
  const ended = await importing(...direct(`localhost:${port}`), '--data', desktop.dataDir, '--write');
  expect([ended.code, ended.stderr, await hasKey(address)]).toEqual([0, '', true]);
  expect(await desktop.ask('/jobs')).toMatchObject({
    jobs: expect.arrayContaining([
      expect.objectContaining({ kind: 'import', who: expect.stringMatching(/^terminal:/) }),
    ]),
  });
  await desktop.restart({ connect: address });
  const response = await fetch(`${lockOf(desktop).url}/api/guard`, {
    headers: { authorization: `Bearer ${token}` },
  });
  expect(response.status).toBe(401);
});

it('an import refuses a running up with another connection, and its preview does not', async () => {
  const [{ address }, other] = [await startStandalone('app'), await startStandalone('app')];
  const desktop = await Desktop.start({ connect: address, name: 'shop' });
  const dir = await temporaryFolder();
  writeFileSync(join(dir, 'secret'), 'ada:secret');
  const fileWith = (name: string, keys: object): string[] => {
    writeFileSync(
      join(dir, name),
      JSON.stringify({ name: 'shop', connect: address, watch: { adminPort: 0 }, ...keys }),
    );
    return ['--connect-config', join(dir, name)];
  };
  const cases = [
    ['not connected to these servers', direct(other.address)],
    ['not connected to these servers', direct(`${address},${other.address}`)],
    ['another chroot', direct(`${address}/app`)],
    [
      'other credentials',
      fileWith('login.yaml', { auth: { scheme: 'digest', secret: { file: join(dir, 'secret') } } }),
    ],
    ['safeguards', fileWith('prod.yaml', { tag: 'PROD' })],
    ['name or safeguards', [...direct(address), '--name', 'orders']],
  ] as const;
  for (const [message, flags] of cases)
    expect(await importing(...flags, '--data', desktop.dataDir, '--write')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(message),
    });
  expect([await hasKey(address), await hasKey(other.address)]).toEqual([false, false]);
  expect((await importing(...direct(other.address), '--data', desktop.dataDir, '--check')).code).toBe(4);
});

it('a read-only command leaves no data directory, and obeys the protected paths of an existing one', async () => {
  const { address } = await startStandalone('app');
  const dir = await temporaryFolder();
  const data = ['--data', join(dir, 'data')];
  expect(
    (await vivarium(['export', '/app', '--to', join(dir, 'out'), ...direct(address), ...data])).code,
  ).toBe(0);
  expect((await importing(...direct(address), ...data, '--dry-run')).code).toBe(0);
  expect(existsSync(join(dir, 'data'))).toBe(false);
  const desktop = await Desktop.start({ connect: address });
  await desktop.ask('/guard', { action: 'protect', prefixes: ['/app'] });
  await desktop.stop();
  const files = () => readdirSync(desktop.dataDir, { recursive: true }).sort();
  const before = files();
  expect((await importing(...direct(address), '--data', desktop.dataDir, '--dry-run')).stderr).toContain(
    '--confirm /app',
  );
  expect(files()).toEqual(before);
});

it('restore takes no target from the environment if --ensemble selects the source', async () => {
  const { address } = await startStandalone('app');
  const args = [
    'restore',
    await temporaryFolder(),
    '--subtree',
    '/app',
    '--ensemble',
    'staging',
    '--admin-port',
    '0',
  ];
  expect(await vivarium(args, { VIVARIUM_CONNECT: address })).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/^vivarium restore: --ensemble selects only the source/),
  });
});

it("rejects a word that is one connection's name and another's title", async () => {
  const [old, current] = [await startStandalone('app'), await startStandalone('app')];
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(old.address, { title: 'prod' });
  await desktop.ask('/server/ensembles/edit', {
    ...formOf(old.address, { title: 'old prod' }),
    name,
    keep: [],
  });
  await desktop.add(current.address, { title: 'prod' });
  const status = (word: string) => vivarium(['status', '--ensemble', word, '--data', desktop.dataDir]);
  const ambiguous = {
    code: 3,
    stdout: '',
    stderr: expect.stringContaining('may mean prod (titled "old prod") or prod-2'),
  };
  expect(await status('prod')).toEqual(ambiguous);
  await desktop.stop();
  expect(await status('prod')).toEqual(ambiguous);
  expect((await status('old prod')).stdout).toContain(old.address);
});

it('a command and the page of a running up do not share an unlock', async () => {
  const { address } = await startStandalone('app');
  const desktop = await Desktop.start({ connect: address, name: 'shop', safeMode: 'locked' });
  const { url, token } = lockOf(desktop);
  const asCommand = async (body?: object) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    return (
      await fetch(`${url}/api/guard`, {
        headers,
        ...(body && { method: 'POST', body: JSON.stringify(body) }),
      })
    ).json() as Promise<GuardView>;
  };
  const unlock = { action: 'unlock', name: (await asCommand()).connection, reason: 'a planned change' };
  expect(await asCommand(unlock)).toMatchObject({ unlockedUntilMs: expect.any(Number) });
  expect(await desktop.ask('/guard')).toMatchObject({ unlockedUntilMs: null });
  await asCommand({ action: 'lock' });
  expect(await desktop.ask('/guard', unlock)).toMatchObject({ unlockedUntilMs: expect.any(Number) });
  const flags = ['--ensemble', 'shop', '--data', desktop.dataDir, '--write'];
  expect([(await importing(...flags)).code, await hasKey(address)]).toEqual([1, false]);
  await desktop.ask('/guard', { action: 'lock' });
  expect([(await importing(...flags, '--unlock', 'a planned change')).code, await hasKey(address)]).toEqual([
    0,
    true,
  ]);
});
