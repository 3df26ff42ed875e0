// @module-tag ci
// @module-tag needs-linux
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { StatusReport, StopCheck } from '@vivarium/contract';
import { expect, it, onTestFinished } from 'vitest';
import { freePort } from '../../../e2e/harness/free-port.ts';
import { Desktop, startStandalone, temporaryFolder } from '../../server/test/connections/desktop.ts';
import { launcher, run } from './built.ts';
import { runRollingRestart } from './manual/rolling-restart.ts';

const SLOW = { timeout: 120_000 };
const PATIENT = { timeout: 60_000 };
const direct = (connect: string): string[] => ['--connect', connect, '--admin-port', '0'];
const status = (...args: string[]) => run(launcher, ['status', ...args]);

/** Starts three embedded voters. */
async function startEnsemble() {
  const desktop = await Desktop.start({ size: { voters: 3, observers: 0 } });
  const report = () => desktop.ask<StatusReport>('/ensemble/status');
  await expect.poll(async () => (await report()).state, PATIENT).toBe('serving');
  const { members } = await report();
  const [first, second] = members.filter(({ mode }) => mode === 'follower');
  const connect = members.map(({ name }) => name).join();
  return {
    desktop,
    connect,
    members,
    leader: members.find(({ mode }) => mode === 'leader')!,
    followers: [first!, second!] as const,
    ways: [direct(connect), ['--ensemble', 'local', '--data', desktop.dataDir]],
    control: (action: string, member: number | null, more = {}) =>
      desktop.ask('/ensemble/control', { action, member, ...more }),
  };
}

function startStatus(...args: string[]) {
  const child = spawn(process.execPath, [launcher, 'status', ...args]);
  onTestFinished(() => void child.kill());
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] += text;
    });
  return { child, output, code: once(child, 'close').then(([code]) => code) };
}

it(
  '--safe-to-stop exits with 0 only while the other voters are a quorum, and --wait waits for that',
  SLOW,
  async () => {
    const { leader, followers, ways, control } = await startEnsemble();
    const answers = (server: number | null) =>
      Promise.all(
        ways.map(async (way) => {
          const { code, stdout } = await status('--safe-to-stop', String(server), '--json', ...way);
          const { answer, text } = JSON.parse(stdout) as StopCheck;
          return `${code} ${answer} ${text}`;
        }),
      );
    const twice = (answer: string): string[] => [answer, answer];
    expect(await answers(leader.server)).toEqual(twice('0 safe Yes, but it triggers an election'));
    await control('kill', followers[0].server);
    expect(await Promise.all(followers.map(({ server }) => answers(server)))).toEqual([
      twice('1 down Already down'),
      twice('2 unsafe Do not stop: 1 voter would be left in sync, 2 needed'),
    ]);

    const wait = () =>
      startStatus('--safe-to-stop', String(followers[1].server), '--wait', '1m', ...ways[0]!);
    const [waiting, interrupted] = [wait(), wait()];
    for (const { output } of [waiting, interrupted])
      await expect.poll(() => output.stderr, PATIENT).toContain('is safe to stop. Do not stop');
    interrupted.child.kill('SIGINT');
    expect([await interrupted.code, interrupted.output.stdout]).toEqual([3, '']);
    await control('restart', followers[0].server);
    expect(await waiting.code).toBe(0);
    expect(waiting.output.stdout).toContain(`Safe to stop ${followers[1].name}? Yes\n`);
  },
);

it('a dashboard does not call a member safe to stop from polls that precede the question', SLOW, async () => {
  const { connect, followers, control } = await startEnsemble();
  const remote = await Desktop.start({ connect });
  const ask = async () => (await remote.ask<StopCheck>(`/status/stop?member=${followers[1].name}`)).answer;
  expect(await ask()).toBe('safe');
  // A frozen member closes no connection, so the dashboard still shows it as a follower.
  await control('pause', followers[0].server, { forMs: null });
  expect(await ask()).toMatch(/^(unsafe|unknown)$/);
  await control('resume', followers[0].server);
});

it('--safe-to-stop does not exit with 0 for an unreachable, standalone or unknown member', SLOW, async () => {
  const closed = `127.0.0.1:${await freePort()}`;
  const { address } = await startStandalone('app');
  const [unreachable, standalone, unknown] = await Promise.all([
    status('--safe-to-stop', '2', ...direct(closed)),
    status('--safe-to-stop', address, ...direct(address)),
    status('--safe-to-stop=zk9', '--wait=5m', ...direct(address)),
  ]);
  expect(unreachable).toMatchObject({ code: 3, stdout: expect.stringContaining('Safe to stop 2? Unknown') });
  expect(standalone).toMatchObject({ code: 2, stdout: expect.stringContaining('no other server is known') });
  expect(unknown).toMatchObject({ code: 3, stderr: expect.stringContaining(`use one of ${address}`) });
});

it('--watch and --safe-to-stop name srvr if the server does not allow it', SLOW, async () => {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (word) =>
      socket.end(`${String(word).slice(0, 4)} is not executed because it is not in the whitelist.\n`),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const commands = [['--watch'], ['--safe-to-stop', address]].map((args) =>
    status(...args, ...direct(address)),
  );
  for (const { code, stdout, stderr } of await Promise.all(commands))
    expect([code, stdout + stderr]).toEqual([3, expect.stringContaining('srvr')]);
});

it.each([
  [['--wait', '5m'], '--wait requires --safe-to-stop'],
  [['--safe-to-stop', ''], 'must name a member'],
  [['--safe-to-stop', '1', '--wait', '5'], 'must be a duration'],
  [['--safe-to-stop', '1', '--watch'], 'cannot be combined'],
])('status rejects %j', async (args, message) => {
  expect(await status(...args)).toEqual({ code: 3, stdout: '', stderr: expect.stringContaining(message) });
});

it('--watch prints a failover, and ends quietly at Ctrl+C or a closed pipe', SLOW, async () => {
  const { leader, ways, control } = await startEnsemble();
  const asText = startStatus('--watch', ...ways[0]!);
  const asJson = startStatus('--watch', '--json', ...ways[1]!);
  const piped = startStatus('--watch', '--json', ...ways[1]!);
  for (const { output } of [asText, asJson, piped])
    await expect.poll(() => output.stdout, PATIENT).toContain('The leader is');
  piped.child.stdout.destroy();
  const killedMs = Date.now();
  await control('kill', leader.server);
  await expect
    .poll(() => asText.output.stdout, PATIENT)
    .toMatch(/^\d{4}-\S+Z {2}:\d+ went down; :\d+ became leader · Write downtime: .*\d/m);
  await expect.poll(() => asJson.output.stdout, PATIENT).toContain('"isOngoing":false');
  for (const { child } of [asText, asJson]) child.kill('SIGINT');
  expect(await Promise.all([asText.code, asJson.code, piped.code])).toEqual([0, 0, 0]);
  expect(asJson.output.stderr + piped.output.stderr).toBe('');
  expect(asText.output.stdout).toContain(`Z  ${leader.name}  Down\n`);
  expect(asText.output.stdout).toMatch(/Z {2}\S+ {2}Leader\n/);
  const times = [killedMs, ...asText.output.stdout.match(/^\d{4}-\S+Z/gm)!.map(Date.parse)];
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  const lines = asJson.output.stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines[0]).toMatchObject({ type: 'start', status: { state: 'serving' } });
  expect(lines).toContainEqual(expect.objectContaining({ member: `zk-${leader.server}`, mode: 'down' }));
  // The election with which the ensemble started is not news.
  expect(
    lines
      .filter(({ type }) => type === 'failover')
      .map(({ text }) => text)
      .join(),
  ).not.toContain('startup');
  expect(lines.findLast(({ type }) => type === 'failover')).toMatchObject({
    text: expect.stringMatching(`^zk-${leader.server} was killed; zk-\\d became leader$`),
    downtimeMs: expect.any(Number),
  });
});

it(
  "the guide's rolling restart takes the leader last, and does not start while a member is down",
  SLOW,
  async () => {
    const { desktop, connect, members, leader, followers, control } = await startEnsemble();
    const { url, token } = JSON.parse(readFileSync(join(desktop.dataDir, 'vivarium.lock'), 'utf8'));
    const folder = await temporaryFolder();
    const restart = `case $1 in ${members.map(({ name, server }) => `${name}) id=${server};;`).join(' ')} esac
echo "restarting $1"
curl -fsS -o /dev/null -H 'Authorization: Bearer ${token}' -H 'Content-Type: application/json' \\
  -d "{\\"action\\":\\"restart\\",\\"member\\":$id}" ${url}/api/ensemble/control`;
    const restarted = async () => {
      const { code, stdout } = await runRollingRestart(folder, restart, connect);
      return [code, ...(stdout.match(/(?<=^restarting ).*/gm) ?? [])];
    };
    expect(await restarted()).toEqual([0, ...followers.map(({ name }) => name), leader.name]);
    await control('kill', leader.server);
    expect(await restarted()).toEqual([1]);
  },
);
