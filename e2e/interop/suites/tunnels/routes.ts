import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { BackupsView } from '@vivarium/contract';
import { installAdminServer } from '../../../harness/apache-versions.ts';
import { freshDirectory, installApacheVersion } from '../../../harness/index.ts';
import { kubectlStandIn } from '../../../harness/kubectl.ts';
import { type NetworkHost, whyNoNamespaces } from '../../../harness/network.ts';
import { serverCommand } from '../../../harness/server-command.ts';
import { until } from '../../../harness/until.ts';
import { terminate } from '../../../harness/vivarium-up.ts';
import { isRelease } from '../../form.ts';
import type { Suite, SuiteReport } from '../../report.ts';
import { APACHE, Cluster, whyNoCluster } from './cluster.ts';
import { JumpHost } from './jump-host.ts';
import { Laptop } from './laptop.ts';

/** The server runs on the jump host, so the laptop reaches this address only through a tunnel. */
const CONNECT = ['--connect', '127.0.0.1:2181'];
const KUBE = ['--kube', 'shop/zookeeper'];

interface Route {
  readonly name: string;
  readonly laptop: Laptop;
  readonly flags: readonly string[];
}

/** They run in this order: the restore brings back the znode of `cli` from the backup in `folder`. */
const COMMANDS: Record<string, (route: Route, folder: string) => Promise<unknown>> = {
  status: ({ laptop, flags }) => laptop.expect(['status', ...flags], 0, /standalone|leader/),
  async doctor({ laptop, flags }) {
    const { code, stdout, stderr } = await laptop.vivarium('doctor', ...flags, '--for', '5s');
    assert((code === 0 || code === 1) && stdout.includes('(open-acls)'), stdout + stderr);
  },
  cli: (route) => cli(route, ['create', `/${route.name}`, 'kept'], /Created/),
  async backup({ laptop, flags }, folder) {
    // By default, Apache 3.9 refuses a snapshot within 300 ms of the last one.
    await delay(400);
    const { stdout } = await laptop.expect(['backup', ...flags, '--to', folder, '--json'], 0, /verified/);
    assert.equal(JSON.parse(stdout).backup.source, 'admin');
  },
  async 'scheduled backup'({ laptop, flags }) {
    const { dashboard, child } = await laptop.up([...flags, '--backup-every', '1h']);
    try {
      await until('a verified backup', async () =>
        (await dashboard.get<BackupsView>('/api/backups')).backups.some(({ state }) => state === 'verified'),
      );
    } finally {
      await terminate(child);
    }
  },
  async 'subtree restore'(route, folder) {
    const path = `/${route.name}`;
    await cli(route, ['delete', path], /./);
    const args = ['restore', folder, '--subtree', path, '--write', '--data', freshDirectory('restore')];
    await route.laptop.expect([...args, ...route.flags], 0, /Created 1 znode/);
    await cli(route, ['get', path], /^kept$/m);
  },
};

/** Every command over every route, against Apache's defaults. The short form has only backups, and no real cluster. */
export const routesSuite: Suite = {
  name: 'routes',
  tag: 'ci',
  obstacle: isRelease ? whyNoCluster : whyNoNamespaces,
  async run(report) {
    const { host, laptop } = await JumpHost.before([]);
    laptop.host.spawn('ssh', ['-N', '-S', 'none', '-D', '127.0.0.1:1080', 'ada@jump'], { env: laptop.env });
    await startDefaultServer(host);
    await until('the proxy', async () => (await laptop.host.run('ss', ['-Hltn'])).stdout.includes(':1080 '));
    const routes: Route[] = [
      { name: 'direct', laptop: new Laptop(host, {}), flags: CONNECT },
      { name: 'proxy', laptop, flags: ['--proxy', 'socks5://127.0.0.1:1080', ...CONNECT] },
      { name: 'ssh', laptop, flags: ['--ssh', 'ada@jump', ...CONNECT] },
    ];
    for (const route of routes) await checkRoute(report, route);
    const checkKubectl = (from: Laptop) => checkRoute(report, { name: 'kubectl', laptop: from, flags: KUBE });
    if (!isRelease)
      return checkKubectl(new Laptop(laptop.host, kubectlStandIn({ podAddress: host.address })));
    await Cluster.during(async (cluster) => {
      await cluster.deployEnsemble();
      await checkKubectl(cluster.laptop);
    });
  },
};

async function checkRoute(report: SuiteReport, route: Route): Promise<void> {
  const folder = freshDirectory('backups');
  for (const [name, command] of Object.entries(COMMANDS))
    if (isRelease || name === 'backup')
      await report.check(`${route.name}: ${name}`, async () => void (await command(route, folder)));
}

function cli({ laptop, flags }: Route, words: readonly string[], pattern: RegExp): Promise<unknown> {
  return laptop.expect(
    ['cli', ...flags.map((flag) => flag.replace('--connect', '-server')), ...words],
    0,
    pattern,
  );
}

async function startDefaultServer(host: NetworkHost): Promise<void> {
  await Promise.all([installApacheVersion(APACHE), installAdminServer()]);
  const folder = freshDirectory('default');
  const config = join(folder, 'zoo.cfg');
  writeFileSync(config, `dataDir=${folder}\nclientPort=2181\n`);
  const { file, args } = serverCommand(`apache-${APACHE}`, config, ['-XX:TieredStopAtLevel=1']);
  host.spawn(file, args);
  const curl = ['-s', '--noproxy', '*', 'http://127.0.0.1:8080/commands/configuration'];
  await until('the AdminServer', async () => (await host.run('curl', curl)).stdout.includes('client_port'));
}
