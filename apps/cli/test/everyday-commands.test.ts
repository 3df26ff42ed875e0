// @module-tag ci
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { StatusReport } from '@vivarium/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Desktop, startStandalone, temporaryFolder } from '../../server/test/connections/desktop.ts';
import { undoCommand } from '../src/client/undo-command.ts';
import { cellsOf } from '../src/commands/watch/watch-lines.ts';
import { namingOf } from '../src/flags/target-flags.ts';
import { start } from './in-terminal.ts';
import { writeFiles } from './transfer/terminal.ts';

/** Starts a server that by default allows only `srvr`, as ZooKeeper does. */
async function stockServer(settings: Readonly<Record<string, string>> = {}) {
  const server = await startStandalone('app', 0, settings);
  const zk = new ZooKeeper(server.address);
  onTestFinished(() => zk.close());
  const data = join(await temporaryFolder(), 'data');
  const flags = ['--connect', server.address, '--admin-port', '0', '--data', data];
  return { server, zk, data, vivarium: (...args: string[]) => start([...args, ...flags]) };
}

it('watch escapes control characters, and reports a lost connection as a gap', async () => {
  const { server, zk, vivarium } = await stockServer();
  await zk.setData('/app', 'a\u001b[2J\nb');
  const { printed, interrupt } = vivarium('watch', '/app');
  const output = () => expect.poll(() => printed.stdout + printed.stderr);
  await output().toMatch(/Z {2}current {2}\/app {2}v1 {2}= a\\u001b\[2J\\nb\n$/);
  await server.stop();
  await output().toMatch(/paused +The connection to the ensemble is lost/);
  await server.start();
  await output().toMatch(/gap +Changes since \S+Z may be missing or late\.\n.*current {2}\/app {2}v1/);
  const writer = new ZooKeeper(server.address);
  onTestFinished(() => writer.close());
  await writer.setData('/app', 'later');
  await output().toMatch(/changed {2}\/app {2}v2 {2}= later\n$/);
  expect(await interrupt()).toMatchObject({ code: 0, stderr: '' });
});

it('clients and locks name the blocked four-letter commands instead of printing an empty list', async () => {
  const { zk, data, vivarium } = await stockServer();
  const blocked = expect.stringMatching(/Blocked on .*cons.*\n?.*4lw\.commands\.whitelist/);
  expect(await vivarium('clients').ended).toEqual({ code: 1, stdout: '', stderr: blocked });
  expect(await vivarium('clients', '--sort', 'load').ended).toEqual({ code: 1, stdout: '', stderr: blocked });
  await zk.create('/app/lock-', 'me', { mode: 'ephemeralSequential' });
  expect(await vivarium('clients').ended).toEqual({
    code: 3,
    stdout: expect.stringContaining('/app/lock-0'),
    stderr: blocked,
  });
  expect(await vivarium('locks').ended).toEqual({
    code: 0,
    stdout: expect.stringMatching(/held for .* me /),
    stderr: blocked,
  });
  expect((await vivarium('undo').ended).code).toBe(0);
  expect((await vivarium('undo', 'w1', '--write').ended).code).toBe(1);
  expect(existsSync(data)).toBe(false);
});

it('locks says that its search was partial if a parent is too wide or unreadable', async () => {
  const { zk, vivarium } = await stockServer();
  await Promise.all(Array.from({ length: 201 }, (_, index) => zk.create(`/app/a${index}`)));
  await zk.create('/app/z');
  await zk.create('/app/z/lock-', '', { mode: 'ephemeralSequential' });
  const locks = async (...args: string[]) => {
    const { code, stdout } = await vivarium('locks', '--json', ...args).ended;
    return [code, JSON.parse(stdout).isPartial, JSON.parse(stdout).locks.length];
  };
  expect(await locks()).toEqual([3, true, 0]);
  expect(await locks('/app')).toEqual([0, false, 1]);
  await zk.create('/closed', '', { acl: [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }] });
  expect(await locks('--all')).toEqual([3, true, 1]);
});

it('locks exits with 3 if it leaves out waiters, and lists all of them with --all', async () => {
  const { zk, vivarium } = await stockServer();
  await Promise.all(
    Array.from({ length: 250 }, () => zk.create('/app/lock-', '', { mode: 'ephemeralSequential' })),
  );
  const locks = async (...args: string[]) => {
    const { code, stdout } = await vivarium('locks', '/app', '--json', ...args).ended;
    const [{ waiters, unlisted }] = JSON.parse(stdout).locks;
    return [code, waiters.length, unlisted];
  };
  expect(await locks()).toEqual([3, 199, 50]);
  expect(await locks('--all')).toEqual([0, 249, 0]);
});

it('a refusal by an ACL names the login flags', async () => {
  const { zk, vivarium } = await stockServer();
  await zk.create('/closed', '', { acl: [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }] });
  const { code, stderr } = await vivarium('locks', '/closed').ended;
  expect([code, stderr]).toEqual([1, expect.stringContaining('--client-config FILE or --kerberos')]);
});

it('clients shows a znode that matches the path', async () => {
  const { zk, vivarium } = await stockServer();
  for (const name of ['a', 'b', 'c']) await zk.create(`/app/${name}`, '', { mode: 'ephemeral' });
  expect((await vivarium('clients', '/app/b').ended).stdout).toContain('/app/b +2');
});

it('clients names a lost quorum instead of the whitelist', async () => {
  const desktop = await Desktop.start({ size: { voters: 3, observers: 0 } });
  const report = () => desktop.ask<StatusReport>('/ensemble/status');
  await expect.poll(async () => (await report()).state).toBe('serving');
  for (const member of [1, 2]) await desktop.ask('/ensemble/control', { action: 'kill', member });
  const { url, token } = JSON.parse(readFileSync(join(desktop.dataDir, 'vivarium.lock'), 'utf8'));
  const clients = () =>
    start(['clients', '--url', url, '--ensemble', 'local'], { VIVARIUM_TOKEN: token }).ended;
  await expect
    .poll(async () => (await clients()).stderr)
    .toMatch(/^(?!.*whitelist).*The ensemble has no quorum/s);
});

it("lists a running dashboard's ensembles after a wrong name, and calls a preview without a connection unchecked", async () => {
  const desktop = await Desktop.start({ size: { voters: 1, observers: 0 } });
  const named = (name: string) => ['--ensemble', name, '--data', desktop.dataDir];
  expect((await start(['status', ...named('prod')]).ended).stderr).toMatch(
    /no such ensemble. Use one of local\n/,
  );
  const source = writeFiles(await temporaryFolder(), { a: '1' });
  const { stdout } = await start(['import', source, '--target', '/app', '--write', ...named('local')]).ended;
  const [, id = ''] = /vivarium undo (\S+)/.exec(stdout) ?? [];
  const preview = () => start(['undo', id, '--dry-run', ...named('local')]).ended;
  expect((await preview()).code).toBe(0);
  await desktop.ask('/ensemble/control', { action: 'kill', member: 1 });
  await expect.poll(preview).toMatchObject({ code: 1, stdout: expect.stringContaining('could not check') });
});

it('watch suggests --reveal only to a user who may use it', () => {
  const line = {
    time: '',
    event: 'current',
    path: '/key',
    version: 0,
    value: null,
    withheld: 'masked',
  } as const;
  expect([true, false].map((mayReveal) => cellsOf(line, mayReveal).at(-1))).toEqual([
    '/key  v0  (masked; to show it, add --reveal)',
    '/key  v0  (masked)',
  ]);
});

it('a printed undo command outlasts the dashboard, and reports a changed znode as skipped', async () => {
  const { server, zk } = await stockServer();
  const desktop = await Desktop.start({ connect: server.address, adminPort: 0 });
  const named = ['--ensemble', 'ensemble-1', '--data', desktop.dataDir];
  const source = writeFiles(await temporaryFolder(), { a: '1', b: '2' });
  const imported = await start(['import', source, '--target', '/app', '--write', '--json', ...named]).ended;
  const { undo, undoCommand: command } = JSON.parse(imported.stdout).job;
  expect(command).toContain(`--connect ${server.address} --admin-port 0 --data`);
  const printed = ['undo', undo, '--connect', server.address, '--admin-port', '0', '--data', desktop.dataDir];
  expect((await start([...printed, '--dry-run']).ended).code).toBe(0);
  await desktop.stop();
  const { stderr } = await start(['undo', undo, ...named]).ended;
  expect(stderr).toMatch(/^(?!.*Add --data).*--connect HOST:PORT/s);
  await zk.setData('/app/a', 'theirs');
  const { code, stdout } = await start([...printed, '--write']).ended;
  expect([code, await zk.exists('/app/b')]).toEqual([1, null]);
  expect(stdout).toMatch(/Undid 1 write\.\n +skip +\/app\/a +\(changed since\)\n/);
  expect(stdout).not.toContain('Nothing was written');
});

it('an interrupted measurement of the load does not exit with 0', async () => {
  const { vivarium } = await stockServer({ '4lw.commands.whitelist': '*' });
  const { terminal, interrupt } = vivarium('clients', '--sort', 'load');
  const progress = vi.spyOn(terminal, 'showProgress');
  await expect.poll(() => progress).toHaveBeenCalledWith(expect.stringContaining('Measuring'));
  expect(await interrupt()).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining('interrupted') });
});

it('status rejects a repeated --safe-to-stop instead of checking only the last member', async () => {
  const { server, vivarium } = await stockServer();
  expect(await vivarium('status', '--safe-to-stop', 'zk1', '--safe-to-stop', server.address).ended).toEqual({
    code: 3,
    stdout: '',
    stderr: expect.stringContaining('only one member'),
  });
});

it('undo asks for the znode that contains all writes, including the unlisted ones', async () => {
  const { vivarium } = await stockServer();
  const many = Array.from({ length: 110 }, (_, index) => [`a/${index}`, '']);
  const source = writeFiles(await temporaryFolder(), Object.fromEntries(many));
  const { job } = JSON.parse(
    (await vivarium('import', source, '--target', '/app/new', '--write', '--json').ended).stdout,
  );
  const { code, stdout, stderr } = await vivarium('undo', job.undo).ended;
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('type new and')]);
});

it('the undo command quotes its arguments, and contains no password', { tags: ['needs-posix'] }, () => {
  const naming = namingOf({
    connect: 'zk1:2181',
    proxy: 'socks5://ada:secret@jump:1080',
    data: "/it's here",
  });
  const command = undoCommand('w1', naming);
  expect(command).toMatch(/^vivarium undo w1 --connect zk1:2181 --proxy .* --data '\/it'\\''s here'$/);
  expect(command).not.toContain('secret');
});
