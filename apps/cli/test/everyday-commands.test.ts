// @module-tag ci
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startStandalone, temporaryFolder } from '../../server/test/connections/desktop.ts';
import { undoCommand } from '../src/client/undo-command.ts';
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
