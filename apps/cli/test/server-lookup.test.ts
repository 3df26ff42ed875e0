// @module-tag needs-posix
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { stopInBackground } from '../src/commands/server/background.ts';
import { configPath } from '../src/commands/server/config-path.ts';

const APACHE = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
/** A program that prints its pid and waits. */
const WAITING = [process.execPath, '-e', 'console.log(String(process.pid)); setTimeout(() => {}, 60_000)'];

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lookup-'));
  return () => rmSync(folder, { recursive: true });
});

/** Runs `WAITING` with `words` through a shell script, and returns what `stop` prints for its pid. */
async function stop(script: string, words: string): Promise<string> {
  const child = spawn('/bin/sh', ['-c', script, 'sh', ...WAITING, ...words.split(' ')]);
  onTestFinished(() => void child.kill());
  const pidFile = join(folder, 'pid');
  writeFileSync(pidFile, (await once(child.stdout, 'data'))[0]);
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  await stopInBackground({ pidFile, config: '', outputFile: '', env: {} });
  return write.mock.calls.join('');
}

it.each([
  ['grep QuorumPeerMain', 'another program'],
  ['vi org/apache/zookeeper/server/ZooKeeperServerMain.java', 'another program'],
  ['tail start-foreground.log', 'another program'],
  [`java ${APACHE} zoo.cfg`, 'STOPPED'],
  ['java org.apache.zookeeper.server.ZooKeeperServerMain zoo.cfg', 'STOPPED'],
  ['vivarium server start-foreground', 'STOPPED'],
])('stop answers the pid of "%s" with "%s"', async (words, answer) => {
  expect(await stop('exec "$@"', words)).toContain(answer);
});

it('stop does not wait for an ended server that nobody collects', { tags: ['needs-linux'] }, async () => {
  const kill = vi.spyOn(process, 'kill');
  onTestFinished(() => kill.mockRestore());
  expect(await stop('"$@" & exec sleep 60', APACHE)).toContain('STOPPED');
  // The whole wait before SIGKILL has 1,500 polls.
  expect(kill.mock.calls.length).toBeLessThan(1_500);
});

it('does not call a configuration missing that cannot be reached for another reason', () => {
  const file = join(folder, 'zoo.cfg');
  symlinkSync(file, file);
  expect(() => configPath(null, { ZOOCFG: relative('conf', file) })).toThrow(`${file}: ELOOP`);
});
