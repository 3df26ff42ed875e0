// @module-tag ci
// @module-tag needs-linux
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { DashboardClient } from '../../../../e2e/harness/dashboard-client.ts';
import { freePort } from '../../../../e2e/harness/free-port.ts';
import { terminate } from '../../../../e2e/harness/vivarium-up.ts';
import { requirePackages } from '../../../../e2e/interop/debian-packages.ts';
import { inlineExample, localised } from '../../../../e2e/interop/suites/documented-shell.ts';
import { TestingCluster } from '../../../../packages/testing/src/index.ts';
import { launcher, run } from '../built.ts';
import { blocksOf } from './blocks.ts';

const PAGE = 'docs/guide/team.md';
const COMMAND = '/usr/local/bin/vivarium';
const CONFIG = '/etc/vivarium/vivarium.yaml';
const PASSWORD = 'a long password';

const [unit = ''] = blocksOf(PAGE, 'ini');
const [settings = ''] = blocksOf(PAGE, 'yaml');
const getSetting = (key: string): string => new RegExp(`^${key}=(.*)`, 'm').exec(unit)?.[1] ?? '';

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'vivarium-service-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it('has a systemd unit in the manual that systemd-analyze accepts', async () => {
  await requirePackages({ systemd: '/usr/bin/systemd-analyze', procps: '/bin/kill' });
  const file = join(createFolder(), 'vivarium.service');
  writeFileSync(file, localised(unit, { [COMMAND]: launcher }));
  // An unknown key causes only a warning, so the output must be empty too.
  expect(await run('systemd-analyze', ['verify', file])).toEqual({ code: 0, stdout: '', stderr: '' });
});

it('restarts a service that a reload ends before Node.js has started', () => {
  // systemd counts death by SIGHUP as a clean exit, which `on-failure` does not restart.
  expect(getSetting('ExecReload')).toContain('-HUP');
  expect(getSetting('RestartForceExitStatus')).toBe('SIGHUP');
});

it('has the same systemd unit and settings in the Chinese manual', () => {
  expect(blocksOf('docs/zh/team.md', 'ini')).toEqual([unit]);
  expect(blocksOf('docs/zh/team.md', 'yaml')).toEqual([settings]);
});

it('shows the same settings in the help of vivarium serve', async () => {
  expect((await run(launcher, ['serve', '--help'])).stdout).toContain(settings.replace(/^(?=.)/gm, '  '));
});

it("starts, signs in to, reloads and stops the manual's service as systemd would", async () => {
  const cluster = await TestingCluster.start({ members: 1 });
  onTestFinished(() => cluster.stop());
  const folder = createFolder();
  const config = join(folder, 'vivarium.yaml');
  const listen = `127.0.0.1:${await freePort()}`;
  expect(inlineExample('guide/team.md', 'dataDir: ')).toBe(
    `dataDir: /var/lib/${getSetting('StateDirectory')}`,
  );
  writeFileSync(
    config,
    localised(settings, {
      '127.0.0.1:8180': `${listen}\n  dataDir: ${join(folder, 'data')}`,
      "'zk1:2181,zk2:2181,zk3:2181'": `'${cluster.connectString}', watch: { adminPort: 0 }`,
    }),
  );

  // A service starts in the root directory, without a terminal or a login environment.
  const options = { cwd: '/', env: { PATH: process.env.PATH } };
  const start = localised(getSetting('ExecStart'), { [COMMAND]: launcher, [CONFIG]: config });
  const server = spawn(process.execPath, start.split(' '), {
    ...options,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => terminate(server));
  let events = '';
  server.stdout.setEncoding('utf8').on('data', (text: string) => {
    events += text;
  });
  await expect.poll(() => events).toContain('"ensemble-started"');

  const prefix = `runuser -u ${getSetting('User')} -- vivarium`;
  const lines = blocksOf(PAGE, 'console').flatMap((block) => block.split('\n'));
  const written = lines.find((line) => line.startsWith(prefix)) ?? '';
  const addAccount = localised(written, { [prefix]: launcher, [CONFIG]: config });
  const added = spawnSync(process.execPath, addAccount.split(' '), { ...options, input: `${PASSWORD}\n` });
  expect(added.status, String(added.stderr)).toBe(0);
  // The server reads new accounts once a second, and blocks an account after five failed attempts.
  await expect
    .poll(() => DashboardClient.signIn(`http://${listen}`, 'admin', PASSWORD), { interval: 1_000 })
    .toBeDefined();

  const reload = localised(getSetting('ExecReload'), { $MAINPID: String(server.pid) });
  expect(await run('sh', ['-c', reload])).toMatchObject({ code: 0 });
  await expect.poll(() => events).toContain('"reloaded"');

  // Any other exit code would leave the unit in the failed state.
  await terminate(server);
  expect(server.exitCode).toBe(0);
});
