import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freshDirectory, vivariumCommand } from '../../../harness/index.ts';
import { LOGIN_PROMPT, LoginPlugin } from '../../../harness/kubectl.ts';
import { until } from '../../../harness/until.ts';
import { terminate } from '../../../harness/vivarium-up.ts';
import type { Suite } from '../../report.ts';
import { Cluster, ROLLED_OUT, whyNoCluster } from './cluster.ts';
import { isLive, Laptop, untilFault } from './laptop.ts';
import { podOf } from './pod-logs.ts';

const KUBE = ['--kube', 'zookeeper'];

/** Slow, abandoned and expired logins with the real kubectl. The first checks mostly wait, so they run side by side. */
export const loginsSuite: Suite = {
  name: 'kubectl logins',
  tag: 'release',
  timeoutMinutes: 20,
  obstacle: whyNoCluster,
  run: (report) =>
    Cluster.during(async (cluster) => {
      await cluster.deployEnsemble();
      const unattended = report.check('status gives up after two minutes without a terminal', () =>
        nobodyLogsIn(cluster),
      );
      await Promise.all([
        report.check('status succeeds after a login of 45 s', () => slowLogin(cluster, LOGIN_PROMPT)),
        report.check('status succeeds after a silent login of 45 s', () => slowLogin(cluster, '')),
        report.check('an abandoned login has started the plugin once', () => abandonedLogin(cluster)),
        report.check('status succeeds with a slow plugin that has no cache', () => uncachedLogin(cluster)),
      ]);
      await report.check('up shows all members after a login, and blames none for an expired one', () =>
        expiredLogin(cluster),
      );
      await unattended;
    }),
};

function laptopWith({ laptop }: Cluster, exec: object): Laptop {
  const config = JSON.parse(readFileSync(laptop.env.KUBECONFIG ?? '', 'utf8'));
  const file = join(freshDirectory('kubeconfig'), 'config');
  writeFileSync(file, JSON.stringify({ ...config, users: [{ name: 'developer', user: { exec } }] }));
  return new Laptop(laptop.host, { ...laptop.env, KUBECONFIG: file });
}

async function expectStatus({ host, env }: Laptop, exitCode: number, pattern: RegExp): Promise<void> {
  const args = [...vivariumCommand.args, 'status', ...KUBE];
  const { code, stdout, stderr } = await host.run(vivariumCommand.file, args, { env, timeoutMs: 300_000 });
  assert.match(stderr + stdout, pattern);
  assert.doesNotMatch(stderr, /VPN/);
  assert.equal(code, exitCode, stderr + stdout);
}

async function waitAtPrompt(plugin: LoginPlugin, ms: number): Promise<void> {
  await until('the login', () => plugin.logins > 0, 60_000);
  await delay(ms);
}

async function slowLogin(cluster: Cluster, prompt: string): Promise<void> {
  const plugin = new LoginPlugin('developer', prompt);
  await Promise.all([
    expectStatus(
      laptopWith(cluster, plugin.exec),
      0,
      new RegExp(`waiting for a login.*${prompt}.*The leader is`, 's'),
    ),
    waitAtPrompt(plugin, 45_000).then(() => plugin.finish()),
  ]);
  assert.equal(plugin.logins, 1);
}

async function abandonedLogin(cluster: Cluster): Promise<void> {
  const plugin = new LoginPlugin('developer');
  await Promise.all([
    expectStatus(laptopWith(cluster, plugin.exec), 3, /no valid login/),
    waitAtPrompt(plugin, 45_000).then(() => plugin.abandon()),
  ]);
  assert.equal(plugin.logins, 1);
}

async function nobodyLogsIn(cluster: Cluster): Promise<void> {
  const plugin = new LoginPlugin('developer');
  await expectStatus(laptopWith(cluster, plugin.exec), 3, /within two minutes.*no valid login/s);
  assert.equal(plugin.logins, 1);
}

function uncachedLogin(cluster: Cluster): Promise<void> {
  const plugin = new LoginPlugin('developer');
  plugin.finish();
  const script = `echo '${LOGIN_PROMPT}' >&2; sleep 9; ${plugin.exec.args[1]}`;
  return expectStatus(laptopWith(cluster, { ...plugin.exec, args: ['-c', script] }), 0, /The leader is/);
}

async function expiredLogin(cluster: Cluster): Promise<void> {
  const plugin = new LoginPlugin('developer');
  const { dashboard, child } = await laptopWith(cluster, plugin.exec).up(KUBE);
  try {
    await untilFault(dashboard, 'kubeLoginWaiting');
    plugin.finish();
    const { members } = await dashboard.until(
      'all pods',
      (view) => isLive(view) && view.members.every(({ name }) => /^zookeeper-\d/.test(name)),
    );
    assert.equal(members.length, 3);
    await delay(10_000);
    plugin.expire();
    await cluster.shell(
      `kubectl delete pod ${podOf(members.find(({ mode }) => mode === 'follower')?.name)}; ${ROLLED_OUT}`,
    );
    const waiting = await untilFault(dashboard, 'kubeLoginWaiting');
    assert.deepEqual(
      waiting.members.map(({ condition }) => condition?.state),
      ['unknown', 'unknown', 'unknown'],
    );
    plugin.abandon();
    const { client } = await untilFault(dashboard, 'kubeLogin');
    await delay(10_000);
    assert.equal(plugin.logins, 2);
    plugin.finish();
    await dashboard.post('/api/connections/reach', { hosts: client.problem?.server });
    await dashboard.until('a live page', isLive);
  } finally {
    await terminate(child);
  }
}
