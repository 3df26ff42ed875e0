// @module-tag release
// @module-tag needs-linux
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { ZooKeeper } from '@vivarium/client';
import { describe, expect, it, onTestFinished } from 'vitest';
import { environmentOf, longFolder, SYSTEMS } from '../../../packages/platform/test/fake.ts';

const BIN = fileURLToPath(new URL('../bin/', import.meta.url));
const LAUNCHER = join(BIN, 'vivarium.js');
const NOT_DURABLE = 'a power failure can lose acknowledged writes';
const run = promisify(execFile);

/** Returns the URL of a library's source as text. */
const library = (name: string): string =>
  JSON.stringify(new URL(`../../../packages/${name}/src/index.ts`, import.meta.url).href);

const CLUSTER = `
import { ZooKeeper } from ${library('client')};
import { TestingCluster } from ${library('testing')};
const cluster = await TestingCluster.start({ members: 3, log: console.error });
const writer = new ZooKeeper(cluster.connectString);
await writer.connect();
await writer.create('/kept', 'yes');
await writer.close();
const { leader } = cluster;
await cluster.restart(leader);
await cluster.settled();
const reader = new ZooKeeper(cluster.members[leader - 1].address);
await reader.connect();
console.log(new TextDecoder().decode((await reader.getData('/kept')).data));
await reader.close();
await cluster.stop();
`;

/** Starts `vivarium up` or `open`, and resolves with what it has printed when its page answers. */
async function start(env: NodeJS.ProcessEnv, command: 'up' | 'open', ...args: string[]) {
  const child = spawn(process.execPath, [LAUNCHER, command, '--port', '0', ...args], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const ended = once(child, 'exit');
  let output = '';
  for await (const line of createInterface({ input: child.stdout })) {
    output += `${line}\n`;
    if ((command === 'open' || output.includes('clients connect to')) && line.startsWith('Vivarium is at'))
      break;
  }
  child.stdout.resume();
  expect(output).toContain('Vivarium is at');
  const entered = await fetch(/http:\S+/.exec(output)![0], { redirect: 'manual' });
  expect(entered.headers.has('set-cookie')).toBe(true);
  const stop = async (): Promise<unknown> => child.kill('SIGINT') && (await ended)[0];
  return { output, stop, member: /connect to ([\d.:]+)/.exec(output)?.[1] ?? '' };
}

describe.each(SYSTEMS)('on a faked %s with a temporary folder of 48 characters', (system) => {
  it('a TestingCluster keeps a write when its leader restarts', async () => {
    const env = environmentOf(system);
    expect(env.TMPDIR).toHaveLength(48);
    const { stdout, stderr } = await run(process.execPath, ['--input-type=module', '-e', CLUSTER], { env });
    expect(stdout).toBe('yes\n');
    expect(stderr.includes(NOT_DURABLE)).toBe(system === 'win32');
    expect(readdirSync(env.TMPDIR)).toEqual([]);
  });

  it('up, up --connect and doctor work, and only a member on Windows warns about durability', async () => {
    const env = environmentOf(system);
    const own = await start(
      env,
      'up',
      '--members',
      '1',
      '--no-demo',
      '--data',
      join(env.TMPDIR, 'd'.repeat(40)),
    );
    const connect = ['--connect', own.member, '--admin-port', '0'];
    const [connected, doctor] = await Promise.all([
      start(env, 'up', ...connect, '--data', join(env.TMPDIR, 'connected')),
      // The exit code depends on the findings.
      run(process.execPath, [LAUNCHER, 'doctor', ...connect, '--for', '1s', '--json'], { env }).catch(
        (error) => error,
      ),
    ]);
    expect(JSON.parse(doctor.stdout)).toMatchObject({ findings: expect.any(Array) });
    expect([own, connected].map(({ output }) => output.includes(NOT_DURABLE))).toEqual([
      system === 'win32',
      false,
    ]);
    expect([await connected.stop(), await own.stop()]).toEqual([0, 0]);
  });

  it('a backup is restored, repaired and opened, and only the results stay in the temporary folder', async () => {
    const env = environmentOf(system);
    const vivarium = async (...args: string[]) =>
      (await run(process.execPath, [LAUNCHER, ...args], { env, cwd: env.TMPDIR })).stdout;
    const own = await start(env, 'up', '--members', '1', '--no-demo', '--data', join(env.TMPDIR, 'data'));
    const zk = new ZooKeeper(own.member);
    await zk.connect();
    await zk.create('/kept', 'yes');
    await zk.close();
    await vivarium('backup', '--connect', own.member, '--source', 'walk', '--to', 'backups');
    await own.stop();
    await vivarium('restore', 'backups', '--to', 'restored');
    await vivarium('repair', 'restored', '--to', 'repaired');
    const opened = await start(env, 'open', join(env.TMPDIR, 'repaired'));
    expect(await opened.stop()).toBe(0);
    const folder = join(env.TMPDIR, 'repaired', 'version-2');
    const snapshot = readdirSync(folder).find((name) => name.startsWith('snapshot.'))!;
    expect(await vivarium('snapshot', 'print', join(folder, snapshot))).toContain('/kept');
    expect(readdirSync(env.TMPDIR).sort()).toEqual(['backups', 'data', 'repaired', 'restored']);
  });
});

it('starts the program from a path that is no valid URL', async () => {
  const folder = join(longFolder(), 'C#');
  cpSync(BIN, join(folder, 'bin'), { recursive: true });
  mkdirSync(join(folder, 'dist', 'packed'), { recursive: true });
  writeFileSync(
    join(folder, 'dist', 'packed', 'main.js'),
    "export const runCommandLine = () => console.log('started');",
  );
  writeFileSync(
    join(folder, 'dist', 'packed', 'short-main.cjs'),
    "exports.runCommandLine = () => console.log('started');",
  );
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const launcher = join(folder, 'bin', 'vivarium.js');
  for (const command of ['up', 'export'])
    expect((await run(process.execPath, [launcher, command])).stdout).toBe('started\n');
});

it.each([
  ['a clone', 'src', 'npm run build'],
  ['a package', 'conf', 'npm run package'],
])('says how to get a working program if %s has no build', async (_, subfolder, command) => {
  const folder = join(longFolder(), subfolder);
  cpSync(BIN, join(folder, 'bin'), { recursive: true });
  mkdirSync(join(folder, subfolder));
  await expect(run(process.execPath, [join(folder, 'bin', 'vivarium.js')])).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining(command),
  });
});
