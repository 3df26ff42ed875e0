// @module-tag ci
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { expect, it } from 'vitest';
import { freePorts } from '../../../e2e/harness/free-port.ts';
import { UsageError } from '../src/flags/usage-error.ts';
import { launcher, run } from './built.ts';
import { parseUpArguments } from './parse-arguments.ts';

it.each([
  [[], { demo: true }],
  [['--no-demo'], {}],
  [['--demo', 'small'], { demo: true }],
  [['--demo', 'large'], { demo: 'large' }],
  [['--port', '0'], { port: 0, demo: true }],
  [['--client-port', '3181', '--open'], { clientPort: 3181, demo: true }],
  [
    ['--safe-mode', 'locked', '--protect', '/a,/b c', '--protect', '/d'],
    { safeMode: 'locked', protectedPrefixes: ['/a', '/b c', '/d'], demo: true },
  ],
  [['--saved', '--safe-mode', 'locked'], { isSavedOnly: true, safeMode: 'locked' }],
  [['--host', '127.0.0.1'], { demo: true }],
  [['--host', '0.0.0.0', '--published-on-loopback'], { isPublishedOnLoopback: true, demo: true }],
  [['--data', 'there', '--connect', 'zk1:2181'], { dataDir: 'there', connect: 'zk1:2181' }],
  [['--connect', 'zk1:2181,zk2:2181,[::1]:2183'], { connect: 'zk1:2181,zk2:2181,[::1]:2183' }],
  [['--connect', 'zk1:2181', '--probe', '--tap'], { connect: 'zk1:2181', probe: true, tap: true }],
  [['--connect', 'zk1:2181', '--admin-port', '0'], { connect: 'zk1:2181', adminPort: 0 }],
  [['--connect', 'zk1:2181', '--no-background-reads'], { connect: 'zk1:2181', backgroundReads: false }],
  [['--connect', 'zk1:2181', '--trust-found-members'], { connect: 'zk1:2181', trustFoundMembers: true }],
  [
    ['--connect', 'zk1:2181', '--zookeeper-audit', 'a.log', '--zookeeper-audit', 'b.log'],
    { connect: 'zk1:2181', zookeeperAudit: ['a.log', 'b.log'] },
  ],
  [['--connect', 'zk1:2181', '--server-log', 'zk.log'], { connect: 'zk1:2181', serverLog: ['zk.log'] }],
  [['--connect', 'zk1,zk2/payments'], { connect: 'zk1,zk2/payments' }],
  [['--connect-config', 'prod.yaml'], { connectConfig: { file: 'prod.yaml', ensemble: null } }],
  [
    ['--connect-config', 'all.yaml', '--ensemble', 'prod', '--probe'],
    { connectConfig: { file: 'all.yaml', ensemble: 'prod' }, probe: true },
  ],
  [['--connect', 'zk1:2181', '--name', 'prod'], { connect: 'zk1:2181', name: 'prod' }],
  [['--keep-snapshots', '10'], { keepSnapshots: 10, demo: true }],
  [['--keep-snapshots', 'all'], { keepSnapshots: 'all', demo: true }],
  [['--quorum-port', '2888'], { quorumPort: 2888, demo: true }],
  [
    ['--set', 'snapCount=500', '--set', 'zookeeper.DigestAuthenticationProvider.superDigest = super:a='],
    {
      settings: { snapCount: '500', 'zookeeper.DigestAuthenticationProvider.superDigest': 'super:a=' },
      demo: true,
    },
  ],
  [['--alerts', 'vivarium.yaml'], { alertsFile: 'vivarium.yaml', demo: true }],
  [['--members', '5'], { size: { voters: 5, observers: 1 }, demo: true }],
  [['--members', '1'], { size: { voters: 1, observers: 0 }, demo: true }],
  [['--observers', '2'], { size: { voters: 3, observers: 2 }, demo: true }],
  [['--members', '3', '--observers', '0'], { size: { voters: 3, observers: 0 }, demo: true }],
])('vivarium up accepts %j', (args, options) => {
  expect(parseUpArguments(args)).toEqual(options);
});

it.each([
  [['--host', '0.0.0.0']],
  [['--host', '10.0.0.1', '--published-on-loopback']],
  [['--port', '65536']],
  [['--safe-mode', 'shut']],
  [['--saved', '--connect', 'zk1:2181']],
  [['--saved', '--tap']],
  [['--protect', '/a/']],
  [['--protect', 'a']],
  [['--demo', 'huge']],
  [['--demo', 'large', '--no-demo']],
  [['--demo', 'large', '--connect', 'zk1:2181']],
  [['--port', '-1']],
  [['--client-port', '0']],
  [['--client-port', '3181', '--connect', 'zk1:2181']],
  [['--connect', 'zk1:x']],
  [['--connect', 'zk1:2181', '--connect-config', 'prod.yaml']],
  [['--connect', 'zk1:2181', '--ensemble', 'prod']],
  [['--connect-config', 'prod.yaml', '--members', '3']],
  [['--keep-snapshots', '2']],
  [['--keep-snapshots', 'none']],
  [['--keep-snapshots', '5', '--connect', 'zk1:2181']],
  [['--quorum-port', '0']],
  [['--quorum-port', '2888', '--connect', 'zk1:2181']],
  [['--set', 'snapCount=5', '--connect', 'zk1:2181']],
  [['--set', 'autopurge.purgeInterval=2', '--keep-snapshots', '5']],
  [['--set', 'snapCount']],
  [['--probe']],
  [['--name', 'prod']],
  [['--tap', '--members', '3']],
  [['--admin-port', '8080']],
  [['--no-background-reads']],
  [['--trust-found-members']],
  [['--zookeeper-audit', 'audit.log']],
  [['--server-log', 'zk.log']],
  [['--connect', 'zk1:2181', '--admin-port', 'x']],
  [['there']],
  [['--port']],
])('vivarium up refuses %j', (args) => {
  expect(() => parseUpArguments(args)).toThrow(UsageError);
});

it.each([
  ['snapCount=many', '--set: snapCount=many: must be a whole number (transactions) from 2 to 2147483647'],
  ['initLimit=0', '--set: initLimit=0: must be a whole number (ticks) from 1 to 2147483647'],
  ['snapcount=5', '--set: unknown key snapcount has no effect; the correct spelling is snapCount'],
  ['dataDir=/x', '--set: dataDir cannot be set: each member has its own directory; use --data'],
  [
    'zookeeper.clientPort=1',
    '--set: clientPort cannot be set: each member has its own port; use --client-port',
  ],
  ['server.4=a:1:2', /^--set: server\.4 cannot be set: .*use --members, --observers and --quorum-port$/],
])('vivarium up explains why it refuses --set %s', (pair, message) => {
  expect(() => parseUpArguments(['--set', pair])).toThrow(message);
});

/** Matches the startup output. If the members start slowly, the dashboard's URL is also printed before this text. */
const STARTED = /^ZooKeeper clients connect to 127\.0\.0\.1:\d+.*\n(?:A demo .*\n)?Vivarium is at .*\n/m;

it('vivarium up prints the address of the page last, and exits cleanly on a signal', {
  tags: ['needs-posix'],
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'up-'));
  const args = [launcher, 'up', '--no-demo', '--port', '0', '--data', join(folder, 'data')];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  let text = '';
  for await (const chunk of child.stdout.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    text += chunk;
    if (STARTED.test(text)) break;
  }
  expect(text).toMatch(/Vivarium is at http:\/\/127\.0\.0\.1:\d+\/enter\?token=\S+\n$/);
  child.kill('SIGTERM');
  expect(await ended).toEqual([0, null]);
  rmSync(folder, { recursive: true });
});

it('vivarium up names taken ports, and opens the page in the browser of the user', {
  tags: ['needs-linux'],
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'up-ports-'));
  const opened = join(folder, 'opened');
  writeFileSync(join(folder, 'xdg-open'), `#!/bin/sh\nprintf %s "$1" >${opened}\n`, { mode: 0o755 });
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}` };
  const port = await freePorts(4);
  const blocker = createServer().listen(port + 1, '127.0.0.1');
  await once(blocker, 'listening');
  const up = [launcher, 'up', '--no-demo', '--port', '0', '--data', join(folder, 'data'), '--open'];
  const refused = await run(launcher, [...up.slice(1), '--client-port', `${port}`]);
  expect(refused).toMatchObject({
    code: 1,
    stderr: `vivarium up: cannot open port ${port + 1} (--client-port): it is in use: stop the server that is using it, or choose another port\n`,
  });
  blocker.close();
  const child = spawn(process.execPath, [...up, '--client-port', `${port}`], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  let text = '';
  for await (const chunk of child.stdout.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    text += chunk;
    if (STARTED.test(text)) break;
  }
  expect(text).toContain(`connect to 127.0.0.1:${port},127.0.0.1:${port + 1},`);
  await expect.poll(() => existsSync(opened) && readFileSync(opened, 'utf8')).toMatch(/^http:.*token=/);
  child.kill('SIGTERM');
  expect(await ended).toEqual([0, null]);
  rmSync(folder, { recursive: true });
});

it('vivarium up explains options that npm kept, instead of starting without them', async () => {
  const env = {
    npm_lifecycle_event: 'start',
    npm_config_connect: 'zk1:2181',
    npm_config_safe_mode: 'locked',
  };
  expect(await run(launcher, ['up'], env)).toEqual({
    code: 2,
    stdout: '',
    stderr:
      'vivarium up: npm consumed --safe-mode=locked --connect=zk1:2181. Put "--" before ' +
      "Vivarium's options: npm start -- --safe-mode=locked --connect=zk1:2181\n",
  });
  const separate = { npm_lifecycle_event: 'start', npm_config_port: 'true' };
  expect((await run(launcher, ['up', '9000'], separate)).stderr).toContain('npm start -- --port 9000\n');
  const several = { ...separate, npm_config_demo: '' };
  expect((await run(launcher, ['up', '9000'], several)).stderr).toMatch(
    /npm consumed .*--no-demo\. .* npm start -- \[options\]/,
  );
});

it('vivarium up continues when nobody reads its output', { tags: ['needs-posix'] }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'up-unread-'));
  const args = [launcher, 'up', '--no-demo', '--members', '1', '--port', '0', '--data', join(folder, 'data')];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  let text = '';
  for await (const chunk of child.stdout.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    text += chunk;
    if (STARTED.test(text)) break;
  }
  child.stdout.destroy();
  const url = new URL(/http:\S+/.exec(text)?.[0] ?? '');
  // Opening an already used sign-in URL makes the process print a new one.
  expect((await fetch(url)).status).toBe(200);
  for (let turn = 0; turn < 3; turn += 1) expect((await fetch(url)).status).toBe(401);
  expect((await fetch(`${url.origin}/healthz`)).status).toBe(200);
  child.kill('SIGTERM');
  expect(await ended).toEqual([0, null]);
  rmSync(folder, { recursive: true });
});

it('vivarium up runs the demo below /demo unless it is switched off', { tags: ['needs-posix'] }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'up-demo-'));
  const args = [launcher, 'up', '--members', '1', '--port', '0', '--data', join(folder, 'data')];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  let text = '';
  for await (const chunk of child.stdout.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    text += chunk;
    if (STARTED.test(text)) break;
  }
  expect(text).toMatch(/^A demo is running under \/demo.*--no-demo to turn it off$/m);
  const client = new ZooKeeper(/clients connect to ([\d.:]+);/.exec(text)?.[1] ?? '');
  await client.connect();
  const changes = await client.addWatch('/demo', 'persistentRecursive');
  const leads = () => client.exists('/demo/masters/master-0000000000');
  if ((await leads()) === null) for await (const _ of changes) if ((await leads()) !== null) break;
  await client.close();
  child.kill('SIGTERM');
  expect(await ended).toEqual([0, null]);
  rmSync(folder, { recursive: true });
});
