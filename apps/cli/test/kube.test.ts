// @module-tag ci
// @module-tag needs-posix
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { DashboardClient } from '../../../e2e/harness/dashboard-client.ts';
import { freshDirectory, type RunningServer, startServer } from '../../../e2e/harness/index.ts';
import {
  kubectlStandIn,
  LOGIN_PROMPT,
  LoginPlugin,
  type StandInOptions,
  setCluster,
} from '../../../e2e/harness/kubectl.ts';
import { Vivarium } from '../../../e2e/harness/vivarium-up.ts';
import { launcher } from './built.ts';

let server: RunningServer;
beforeAll(async () => {
  server = await startServer({ kind: 'vivarium' });
});
afterAll(() => server.stop());

function start(args: string[], options: Partial<StandInOptions>) {
  const env = {
    ...process.env,
    ...kubectlStandIn({ podAddress: '127.0.0.1', clientPort: server.port, ...options }),
  };
  const child = spawn(process.execPath, [launcher, ...args, '--admin-port', '0'], { env });
  onTestFinished(() => void child.kill('SIGKILL'));
  const command = {
    child,
    env,
    stdout: '',
    stderr: '',
    exitCode: once(child, 'close').then(([code]) => code),
  };
  child.stdout.on('data', (text) => {
    command.stdout += text;
  });
  child.stderr.on('data', (text) => {
    command.stderr += text;
  });
  return command;
}

async function startLogin(...args: string[]) {
  const plugin = new LoginPlugin('token');
  const command = start([...args, '--kube', 'zookeeper'], { plugin });
  await expect.poll(() => command.stderr).toBe(`kubectl is waiting for a login to test.\n${LOGIN_PROMPT}\n`);
  return { plugin, command };
}

it("prints kubectl's login prompt, and connects in the context's namespace after the login", async () => {
  const { plugin, command } = await startLogin('status');
  plugin.finish();
  expect([await command.exitCode, plugin.logins]).toEqual([0, 1]);
});

it('stops waiting for a kubectl login at Ctrl+C', async () => {
  const { command } = await startLogin('doctor');
  command.child.kill('SIGINT');
  expect(await command.exitCode).toBe(3);
  expect(command.stderr).toContain('interrupted');
});

it('stops vivarium compare at Ctrl+C during a kubectl login', async () => {
  const { command } = await startLogin('compare', freshDirectory('backup'));
  command.child.kill('SIGINT');
  await expect.poll(() => command.stderr).toContain('interrupted');
  expect(await command.exitCode).not.toBe(0);
});

it('serves the page during a kubectl login, and repeats a failed login only when asked', async () => {
  const data = freshDirectory('up');
  const { plugin, command } = await startLogin('up', '--port', '0', '--data', data);
  const dashboard = await DashboardClient.enter(await Vivarium.of(command.child, data, ''));
  const problem = async () => (await dashboard.view()).client.problem;
  const listServices = () =>
    dashboard.post('/api/server/ensembles/kube', { context: 'test', namespace: '', retryLogin: false });
  await expect.poll(problem).toMatchObject({ reason: { tunnel: 'kubeLoginWaiting' } });
  expect(await listServices()).toMatchObject({ failure: { tunnel: 'kubeLoginWaiting' } });
  expect(await dashboard.get('/api/server/ensembles/kube/login')).toEqual({
    login: { context: 'test', prompt: LOGIN_PROMPT },
  });
  expect(JSON.stringify(await dashboard.view())).not.toContain('WXYZ');

  plugin.abandon('polling for the token: i/o timeout');
  await expect.poll(problem).toMatchObject({ reason: { tunnel: 'kubeLogin' } });
  expect(await listServices()).toMatchObject({ failure: { tunnel: 'kubeLogin' } });
  expect(plugin.logins).toBe(1);

  plugin.expire();
  await dashboard.post('/api/connections/reach', { hosts: (await problem())?.server });
  plugin.finish();
  await expect.poll(async () => (await dashboard.view()).client.state).toBe('connected');
  expect(plugin.logins).toBe(2);
});

it.each([
  ['shop/zookeeper-0', 'default'],
  ['shop', 'default'],
  ['svc/zookeeper', 'shop'],
])('lists the candidates for --kube %s in the namespace %s without connecting', async (name, namespace) => {
  const command = start(['status', '--kube', name], { namespace });
  expect(await command.exitCode).toBe(3);
  expect(command.stderr).toMatch(/ZooKeeper services found: shop\/zookeeper\n$/);
});

it.each(['Service', 'pod'])("connects with the %s's port after a Service's name", async (owner) => {
  const port = owner === 'pod' ? server.port : server.port - 1;
  const command = start(['status', '--kube', `shop/client:${port}`], { servicePort: server.port - 1 });
  expect(await command.exitCode).toBe(0);
});

it('connects although kuberc sets a default output format', async () => {
  const plugin = new LoginPlugin('token');
  plugin.finish();
  expect(await start(['status', '--kube', 'zookeeper'], { defaultOutput: 'wide', plugin }).exitCode).toBe(0);
});

it.each([
  [
    { command: 'vivarium-absent-plugin', installHint: 'Ask the platform team.' },
    /plugin for .* was not found; install it.*Ask the platform team/,
  ],
  [{ command: 'true', interactiveMode: 'Always' }, /plugin for .* requires a terminal/],
])('says why the credential plugin %j cannot run', async (exec, message) => {
  const command = start(['status', '--kube', 'zookeeper'], { plugin: { exec } });
  expect(await command.exitCode).toBe(3);
  expect(command.stderr).toMatch(message);
});

it("names the pod's phase in status if no member responds", async () => {
  const command = start(['status', '--kube', 'zookeeper'], { phases: ['Pending'] });
  await command.exitCode;
  expect(command.stdout).toContain('Nothing is listening at zookeeper-0 (pod status: Pending).');
});

it('finds pods that are added without a quorum, shows their phase, and asks for no addresses', async () => {
  const electing = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.once('data', (request) =>
      socket.end(
        /^[a-z]{4}/.test(String(request))
          ? 'This ZooKeeper instance is not currently serving requests\n'
          : '',
      ),
    );
  });
  await once(electing.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void electing.close());
  const cluster = { podAddress: '127.0.0.1', clientPort: (electing.address() as AddressInfo).port };
  const data = freshDirectory('up');
  const command = start(['up', '--port', '0', '--data', data, '--kube', 'zookeeper'], cluster);
  const dashboard = await DashboardClient.enter(await Vivarium.of(command.child, data, ''));
  const health = async () => JSON.stringify(await dashboard.get('/api/health'));
  await expect.poll(health, { timeout: 60_000 }).toContain('has a pod for every member');
  expect(await health()).not.toContain('connect string');
  expect(await dashboard.view()).toMatchObject({ isKube: true });

  setCluster(command.env.KUBECONFIG, { ...cluster, phases: ['Running', 'Pending', 'Pending'] });
  const pending = { reason: { code: 'nothingListens', podStatus: 'Pending' } };
  await expect
    .poll(async () => (await dashboard.view()).members, { timeout: 60_000 })
    .toMatchObject([{ reason: { code: 'notServing' } }, pending, pending]);
}, 180_000);
