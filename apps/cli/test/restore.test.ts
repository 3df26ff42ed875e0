// @module-tag ci
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { launcher, run } from './built.ts';

const dir = mkdtempSync(join(tmpdir(), 'vivarium-subtree-'));
const place = join(dir, 'backups');
const vivarium = (...args: string[]) => run(launcher, args, { TMPDIR: dir });
const ends: (() => Promise<unknown>)[] = [];
let target: { zk: ZooKeeper; connect: string };

async function serve(name: string): Promise<typeof target> {
  const config = { dataDir: join(dir, name), clientPortAddress: '127.0.0.1', clientPort: '0' };
  const server = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
  const connect = `127.0.0.1:${server.clientPort}`;
  const zk = new ZooKeeper(connect);
  ends.unshift(
    () => zk.close(),
    () => server.stop(),
  );
  await zk.connect();
  return { zk, connect };
}

const restore = (...more: string[]) =>
  vivarium(
    'restore',
    place,
    '--connect',
    target.connect,
    '--admin-port',
    '0',
    '--data',
    join(dir, 'state'),
    ...more,
  );
const valueAt = async (path: string) => Buffer.from((await target.zk.getData(path)).data ?? []).toString();

beforeAll(async () => {
  const old = await serve('old');
  for (const path of ['/app', '/app/a', '/app/b', '/other']) await old.zk.create(path, 'old');
  expect((await vivarium('backup', '--connect', old.connect, '--admin-port', '0', '--to', place)).code).toBe(
    0,
  );
  target = await serve('new');
  for (const path of ['/app', '/app/later']) await target.zk.create(path, 'new');
});

afterAll(async () => {
  for (const end of ends) await end();
  rmSync(dir, { recursive: true });
});

it('previews a subtree for an ensemble at another address, and writes nothing without an answer', async () => {
  const { code, stdout } = await restore('--subtree', '/app');
  expect(stdout).toMatch(
    /change {2}\/app {2}\(data\)[\s\S]*2 to create, 1 to change[\s\S]*Nothing was written/,
  );
  expect([code, await target.zk.exists('/app/a')]).toEqual([1, null]);
});

it('restores only that subtree, keeps later znodes, and leaves no temporary folder', async () => {
  const { code, stdout, stderr } = await restore('--subtree', '/app/', '--write');
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout).toMatch(/Created 2 znodes and changed 1[\s\S]*To undo this/);
  expect(await Promise.all(['/app', '/app/b', '/app/later'].map(valueAt))).toEqual(['old', 'old', 'new']);
  expect(await target.zk.exists('/other')).toBeNull();
  expect(readdirSync(dir).sort()).toEqual(['backups', 'new', 'old', 'state']);
});

it('names the restored backup in the audit log', () => {
  const state = join(dir, 'state');
  const logs = readdirSync(state).filter((name) => name.startsWith('audit-'));
  const audit = logs.map((name) => readFileSync(join(state, name), 'utf8')).join('');
  const named = new Set(audit.match(/(?<="backup:)[^"]+/g));
  expect([...named]).toEqual(readdirSync(place).filter((name) => /^\d{8}T/.test(name)));
});

it('lists the writes that a restored folder lacks, without an ensemble', async () => {
  const restored = join(dir, 'restored');
  onTestFinished(() => rmSync(restored, { recursive: true, force: true }));
  expect((await vivarium('restore', place, '--to', restored)).code).toBe(0);
  const { code, stdout } = await vivarium('compare', place, join(dir, 'new'), '--with', restored);
  expect(stdout).toMatch(/backups: nothing is missing.*restored is missing writes.*missing +\/app\/later/s);
  expect(code).toBe(1);
});

it('names a subtree that the backup does not have', async () => {
  expect(await restore('--subtree', '/nothing', '--dry-run')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('/nothing does not exist in the source tree'),
  });
});

it('exits after a typed answer while its input stays open, and names what another client has changed', async () => {
  await target.zk.setData('/app/a', 'before the preview');
  const flags = ['--connect', target.connect, '--admin-port', '0', '--data', join(dir, 'state')];
  const child = spawn(process.execPath, [launcher, 'restore', place, '--subtree', '/app', ...flags]);
  onTestFinished(() => void child.kill());
  let stdout = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text;
  });
  while (!stdout.includes('press Enter')) await once(child.stdout, 'data');
  await target.zk.setData('/app/a', 'after the preview');
  child.stdin.write('app\n');
  expect(await once(child, 'close')).toEqual([1, null]);
  expect(stdout.match(/Not restored.*/g)).toEqual([
    'Not restored: 1 znode, changed by another client since the preview.',
  ]);
});

it('announces the lock of PROD before the preview, and audits the reason that unlocks it', async () => {
  const [file, data] = [join(dir, 'prod.yaml'), join(dir, 'state')];
  writeFileSync(file, `name: prod\ntag: PROD\nconnect: ${target.connect}\nwatch: { adminPort: 0 }`);
  const command = [
    'restore',
    place,
    '--subtree',
    '/other',
    '--write',
    '--connect-config',
    file,
    '--data',
    data,
  ];
  const refused = await vivarium(...command);
  expect(refused.stdout).toMatch(/is locked \(tag: PROD\).*--unlock.*1 to create/s);
  expect([refused.code, await target.zk.exists('/other')]).toEqual([1, null]);

  const unlocked = await vivarium(...command, '--unlock', 'deleted by mistake');
  expect(unlocked.stdout).toMatch(/will be unlocked.*1 to create/s);
  expect([unlocked.code, await valueAt('/other')]).toEqual([0, 'old']);
  const records = readdirSync(data, { recursive: true, encoding: 'utf8' })
    .filter((name) => /^audit.*\.jsonl$/.test(name))
    .flatMap((name) => readFileSync(join(data, name), 'utf8').split('\n'));
  expect(records.filter((line) => line.includes('"op":"unlock"'))).toEqual([
    expect.stringContaining('deleted by mistake'),
  ]);
});

// A manifest lists only the first 100 unread znodes.
it.each([1, 101])('judges only the restored subtree of a backup that lacks %i znodes', async (unread) => {
  const { zk, connect } = await serve(`shared${unread}`);
  for (const path of ['/ours', '/ours/a', '/theirs']) await zk.create(path, 'old');
  const acl = [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }];
  await Promise.all(
    Array.from({ length: unread }, (_, index) => zk.create(`/theirs/n${index}`, 'secret', { acl })),
  );
  const to = join(dir, `partial${unread}`);
  await vivarium('backup', '--connect', connect, '--admin-port', '0', '--to', to);
  await zk.delete('/ours/a');
  const flags = ['--connect', connect, '--admin-port', '0', '--data', `${to}-state`, '--write'];
  for (const path of ['/theirs', '/theirs/n0/below'])
    expect(await vivarium('restore', to, '--subtree', path, ...flags)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('--accept-loss'),
    });
  expect(await vivarium('restore', to, '--subtree', '/ours', ...flags)).toMatchObject({ code: 0 });
  expect(await zk.exists('/ours/a')).not.toBeNull();
});

it('restores more than the chroot of a backup only with --chroot-only', async () => {
  const { zk, connect } = await serve('chrooted');
  for (const path of ['/team', '/team/a', '/other']) await zk.create(path, 'old');
  const [backups, to] = [join(dir, 'of-chroot'), join(dir, 'chroot-restored')];
  await vivarium('backup', '--connect', `${connect}/team`, '--admin-port', '0', '--to', backups);
  const flags = ['--connect', connect, '--admin-port', '0', '--data', `${to}-state`, '--write'];
  for (const args of [
    ['--to', to],
    ['--to', to, '--accept-loss'],
    ['--subtree', '/', ...flags],
  ])
    expect(await vivarium('restore', backups, ...args)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/contains only \/team\..*--chroot-only/),
    });
  expect(existsSync(to)).toBe(false);
  expect(await vivarium('restore', backups, '--to', to, '--chroot-only')).toMatchObject({ code: 0 });
  await zk.delete('/team/a');
  expect(await vivarium('restore', backups, '--subtree', '/team', ...flags)).toMatchObject({ code: 0 });
  expect(await zk.exists('/team/a')).not.toBeNull();
});
