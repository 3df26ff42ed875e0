// @module-tag ci
// @module-tag needs-posix
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { DashboardClient } from '../../../e2e/harness/dashboard-client.ts';
import { freshDirectory, type RunningServer, startServer } from '../../../e2e/harness/index.ts';
import { kubectlStandIn, LOGIN_PROMPT, LoginPlugin } from '../../../e2e/harness/kubectl.ts';
import { Vivarium } from '../../../e2e/harness/vivarium-up.ts';
import { launcher } from './built.ts';

let server: RunningServer;
beforeAll(async () => {
  server = await startServer({ kind: 'vivarium' });
});
afterAll(() => server.stop());

function start(args: string[], options: { plugin?: LoginPlugin; namespace?: string }) {
  const env = {
    ...process.env,
    ...kubectlStandIn({ podAddress: '127.0.0.1', clientPort: server.port, ...options }),
  };
  const child = spawn(process.execPath, [launcher, ...args, '--admin-port', '0'], { env });
  onTestFinished(() => void child.kill('SIGKILL'));
  const command = { child, stderr: '', exitCode: once(child, 'close').then(([code]) => code) };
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
  expect(await listServices()).toMatchObject({ failure: { reason: { tunnel: 'kubeLoginWaiting' } } });
  expect(await dashboard.get('/api/server/ensembles/kube/login')).toEqual({
    login: { context: 'test', prompt: LOGIN_PROMPT },
  });
  expect(JSON.stringify(await dashboard.view())).not.toContain('WXYZ');

  plugin.abandon('polling for the token: i/o timeout');
  await expect.poll(problem).toMatchObject({ reason: { tunnel: 'kubeLogin' } });
  expect(await listServices()).toMatchObject({ failure: { reason: { tunnel: 'kubeLogin' } } });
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
