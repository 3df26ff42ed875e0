import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SavedConnection } from '@vivarium/contract';
import { startChromium } from '../../../harness/chromium.ts';
import { DashboardClient } from '../../../harness/dashboard-client.ts';
import { freePort, freshDirectory } from '../../../harness/index.ts';
import { forward } from '../../../harness/network.ts';
import { until } from '../../../harness/until.ts';
import { terminate } from '../../../harness/vivarium-up.ts';
import { makeCertificates } from '../../certificates.ts';
import { isRelease } from '../../form.ts';
import type { Suite, SuiteReport } from '../../report.ts';
import { Cluster, ROLLED_OUT, whyNoCluster } from './cluster.ts';
import { inventsNothing, isLive, sampled, untilFault } from './laptop.ts';
import { PodLogs, podOf } from './pod-logs.ts';

const KUBE = ['--kube', 'shop/zookeeper'];
const [DELETIONS, ROLLOUTS] = isRelease ? [10, 5] : [1, 1];
const RESTART = 'kubectl rollout restart statefulset/zookeeper';
const ALL_MODES = /(?:^\d +zookeeper-\d +(?:leader|follower) .*\n){3}/m;

/** `--kube` from a laptop, and the chart, on a real Kubernetes with Apache's servers. */
export const kubernetesSuite: Suite = {
  name: 'kubernetes',
  tag: 'release',
  runsAlone: true,
  timeoutMinutes: 45,
  obstacle: whyNoCluster,
  run: (report) =>
    Cluster.during(async (cluster) => {
      await cluster.deployEnsemble();
      await commands(report, cluster);
      await report.check('a saved connection keeps its context, and starts without its cluster', () =>
        saved(cluster),
      );
      await report.check('TLS and a login reach the pod of a Deployment, and its successor', () =>
        secured(cluster),
      );
      await watching(report, cluster);
      if (isRelease)
        await report.check('the chart in another namespace shows all modes and a rollout', () =>
          chart(report, cluster),
        );
    }),
};

async function commands(report: SuiteReport, cluster: Cluster): Promise<void> {
  const { laptop } = cluster;
  await report.check('status shows all modes within 5 s', async () => {
    const { stdout, durationMs } = await laptop.expect(['status', ...KUBE], 0, ALL_MODES);
    assert.match(stdout, new RegExp(`The leader is ${new PodLogs(cluster.folder).leader}\\.`));
    assert(durationMs < 5_000, `${durationMs} ms`);
  });
  await report.check('a Service leads to an unready pod too', async () => {
    await cluster.shell(
      'kubectl exec zookeeper-1 -- touch /tmp/unready; kubectl wait pod/zookeeper-1 --for condition=Ready=false',
    );
    await laptop.expect(['status', '--kube', 'shop/zookeeper-headless'], 0, ALL_MODES);
    await cluster.shell('kubectl exec zookeeper-1 -- rm /tmp/unready');
  });
  await report.check('a wrong name, port, context, login or right gets its sentence', async () => {
    await laptop.expect(
      ['status', '--kube', 'shop/kafka'],
      3,
      /no Service or StatefulSet shop\/kafka \(developer\).*found: shop\/zookeeper$/m,
    );
    await laptop.expect(
      ['status', '--kube', 'shop/sts/zookeeper:2999'],
      3,
      /the pod is ready, but this port is closed/,
    );
    // The refusal then ends with "not found", like the message about a missing pod.
    await cluster.shell('kubectl create rolebinding stale --role=deleted --user=reader');
    const sentences = {
      typo: /has no context/,
      expired: /no valid login/,
      reader: /lacks a right.*pods\/portforward/,
    };
    for (const [context, sentence] of Object.entries(sentences))
      await laptop.expect(['status', ...KUBE, '--kube-context', context], 3, sentence);
  });
}

async function watching(report: SuiteReport, cluster: Cluster): Promise<void> {
  const { laptop, node } = cluster;
  const startedMs = Date.now();
  const running = await laptop.up(KUBE);
  const { dashboard } = running;
  await report.check('up shows all modes within 5 s', async () => {
    await dashboard.until('all modes', isLive);
    const tookMs = Date.now() - startedMs;
    report.note(`all modes ${tookMs} ms after the command`);
    assert(tookMs < 5_000);
  });
  await report.check('an edit is saved and undone', () => laptop.editAndUndo(dashboard, KUBE));
  for (let round = 1; round <= DELETIONS; round += 1)
    await report.check(`deletion ${round} of the leader's pod`, () =>
      toldAsLogged(report, cluster, dashboard, deleteLeader(cluster)),
    );
  for (let round = 1; round <= ROLLOUTS; round += 1)
    await report.check(`rollout ${round}`, () => toldAsLogged(report, cluster, dashboard, RESTART));
  await report.check('a cut of 60 s invents nothing', () =>
    laptop.surviveCut(report, dashboard, node, 'kubeUnreachable'),
  );
  await report.check('an expired login invents nothing, and Retry ends it', () =>
    inventsNothing(dashboard, async () => {
      await configure(cluster, 'set-credentials developer --token=expired');
      await laptop.host.cutFrom([node]);
      await untilFault(dashboard, 'kubeUnreachable').finally(() => laptop.host.cutFrom([]));
      const { client } = await untilFault(dashboard, 'kubeLogin');
      await configure(cluster, 'set-credentials developer --token=developer');
      await dashboard.post('/api/connections/reach', { hosts: client.problem?.server });
      await dashboard.until('a live page', isLive);
    }),
  );
  await report.check('an added pod is shown, with short names in the server lines', async () => {
    await cluster.shell(`kubectl set env statefulset/zookeeper MEMBERS=4 DOMAIN=zookeeper-headless
      kubectl scale statefulset/zookeeper --replicas=4
      kubectl delete pods -l app=zookeeper --wait=false; ${ROLLED_OUT}`);
    const { members } = await dashboard.until(
      'four members',
      (view) => isLive(view) && view.members.length === 4,
    );
    assert.equal(podOf(members[3]?.name), 'zookeeper-3');
  });
  await report.check('forwards listen on loopback, and end with a killed Vivarium', () =>
    laptop.expectNoChildAfterKill(running),
  );
}

const deleteLeader = ({ folder }: Cluster): string => `kubectl delete pod ${new PodLogs(folder).leader}`;

/** Changes the laptop's kubeconfig. */
const configure = (cluster: Cluster, change: string): Promise<string> =>
  cluster.shell(`kubectl --kubeconfig '${cluster.laptop.env.KUBECONFIG}' config ${change}`);

async function toldAsLogged(
  report: SuiteReport,
  cluster: Cluster,
  dashboard: DashboardClient,
  script: string,
): Promise<void> {
  const known = (await dashboard.until('a live page', isLive)).failovers.map(({ id }) => id);
  const sinceMs = Date.now();
  const samples = await sampled(dashboard, async () => {
    await cluster.shell(`${script}; ${ROLLED_OUT}`);
    await dashboard.until('a live page', isLive);
  });
  const records = (await dashboard.view()).failovers
    .filter(({ id }) => !known.includes(id))
    .sort((a, b) => a.id - b.id);
  const logs = new PodLogs(cluster.folder);
  for (const line of logs.expectElections(records, sinceMs)) report.note(line);
  logs.expectNoFalseDown(samples);
  const lost = samples.find(({ view }) => view.standing.verdict.kind === 'noQuorum');
  assert(
    lost === undefined,
    JSON.stringify([lost?.atMs, lost?.view.members.map(({ condition }) => condition)]),
  );
  const shown = samples.flatMap(({ view }) => view.failovers).filter(({ id }) => !known.includes(id));
  assert.equal(
    shown.find(({ cause }) => cause.kind === 'quorumLost'),
    undefined,
  );
  assert.equal(
    samples.map(({ view }) => view.client.problem).find((problem) => problem?.kind === 'tunnel'),
    undefined,
  );
}

/** Fills in the form, and returns the name of the connection. */
async function addOnPage({ laptop }: Cluster, data: string): Promise<string> {
  const [vivarium, browser] = await Promise.all([laptop.start(['--saved'], data), startChromium()]);
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    await vivarium.open(page, '/add');
    await page.getByRole('button', { name: 'Kubernetes' }).click();
    await page.getByTestId('kube-found').getByRole('button', { name: 'zookeeper' }).click();
    assert.deepEqual(await page.getByLabel('kubectl context').locator('option').allTextContents(), [
      'admin',
      'developer',
      'expired',
      'reader',
    ]);
    await page.getByText('Credentials', { exact: true }).click();
    await page.getByLabel('User (optional)').fill('ada');
    await page.getByLabel('Password', { exact: true }).fill('secret');
    await page.getByRole('button', { name: 'Test and add' }).click();
    await page.waitForURL(/\/c\//);
    await page.getByText('zookeeper-2', { exact: true }).first().waitFor();
    return new URL(page.url()).pathname.split('/')[2] ?? '';
  } finally {
    await Promise.all([browser.close(), vivarium.stop()]);
  }
}

async function saved(cluster: Cluster): Promise<void> {
  const { laptop, node } = cluster;
  const data = freshDirectory('saved');
  const name = await addOnPage(cluster, data);
  await configure(cluster, 'use-context reader');
  await laptop.host.cutFrom([node]);
  const { dashboard, child } = await laptop.up(['--saved'], data);
  try {
    const read = async () =>
      (await dashboard.get<{ connections: SavedConnection[] }>('/api/server/ensembles/saved')).connections[0];
    await until('the problem', async () => (await read())?.status.kind === 'problem');
    await laptop.host.cutFrom([]);
    await dashboard
      .at(name)
      .until(
        'the pods',
        (view) => isLive(view) && view.members.every((each) => /^zookeeper-\d/.test(each.name)),
      );
    assert.equal((await read())?.title, 'shop/zookeeper (developer)');
  } finally {
    await Promise.all([
      terminate(child),
      laptop.host.cutFrom([]),
      configure(cluster, 'use-context developer'),
    ]);
  }
}

async function secured(cluster: Cluster): Promise<void> {
  const folder = await makeCertificates();
  const manifest = join(import.meta.dirname, 'secured.yaml');
  await cluster.shell(`kubectl create secret generic tls --from-file='${folder}/server.pem'
    kubectl apply -f '${manifest}'; kubectl rollout status deployment/secured`);
  const plain = await cluster.laptop.expect(['status', '--kube', 'shop/secured'], 3, /requires TLS/);
  assert.doesNotMatch(plain.stdout, /--connect /);
  const file = join(folder, 'vivarium.yaml');
  const auth = [{ scheme: 'digest', secret: { file: 'login' } }];
  writeFileSync(join(folder, 'login'), 'ada:secret');
  writeFileSync(
    file,
    JSON.stringify(
      { name: 'secured', kube: 'shop/secured', auth, tls: { ca: 'ca.crt', serverName: 'localhost' } },
      null,
      2,
    ),
  );
  await cluster.laptop.expect(['cli', '--connect-config', file, 'whoami'], 0, /digest: ada/);
  await cluster.laptop.expect(['cli', '--connect-config', file, 'create', '/first'], 0, /Created/);
  const { dashboard, child } = await cluster.laptop.up(['--connect-config', file]);
  const untilStandalone = () =>
    dashboard.until('its mode', ({ members }) => members[0]?.condition?.state === 'standalone');
  try {
    await untilStandalone();
    await dashboard.until('a session', ({ client }) => client.state === 'connected');
    await cluster.shell('kubectl delete pods -l app=secured');
    // The pod has no volume, so its successor lacks the znode.
    await dashboard.until('the tree of the successor', ({ standing }) => standing.otherTree !== undefined);
    await untilStandalone();
  } finally {
    await Promise.all([terminate(child), cluster.shell(`kubectl delete -f '${manifest}'`)]);
  }
}

async function chart(report: SuiteReport, cluster: Cluster): Promise<void> {
  const { host, env } = cluster.laptop;
  const password = 'a-long-password';
  await cluster.shell('kubectl scale statefulset/zookeeper --replicas=0; kubectl delete pvc --all');
  await cluster.addVivariumImage();
  // A fresh ensemble, whose short server lines do not resolve in the chart's namespace.
  await cluster.shell(`kubectl set env statefulset/zookeeper MEMBERS=3 DOMAIN=zookeeper-headless
    kubectl scale statefulset/zookeeper --replicas=3; ${ROLLED_OUT}`);
  await cluster.shell(`kubectl create namespace tools
    kubectl label namespace tools pod-security.kubernetes.io/enforce=restricted
    kubectl -n tools apply --dry-run=server --warnings-as-errors -f apps/server/container/kubernetes.yaml
    kubectl -n tools create secret generic vivarium-admin --from-literal=password=${password}
    helm -n tools install vivarium apps/server/chart --wait --set image=localhost/vivarium:1,admin.passwordSecret=vivarium-admin \
      --set 'ensembles[0].name=orders,ensembles[0].connect=zookeeper-headless.shop'`);
  const port = await freePort();
  forward({ port }, { host, port });
  host.spawn(
    'kubectl',
    ['--context=admin', '-n', 'tools', 'port-forward', 'deployment/vivarium', `${port}:8080`],
    { env, stdio: 'ignore' },
  );
  await until('the forward', async () => (await host.run('ss', ['-Hltn'])).stdout.includes(`:${port} `));
  const dashboard = (await DashboardClient.signIn(`http://127.0.0.1:${port}`, 'admin', password)).at(
    'orders',
  );
  await until('the ensemble', async () => (await dashboard.send('/api/tree/node?path=/')).ok);
  await toldAsLogged(report, cluster, dashboard, RESTART);
}
