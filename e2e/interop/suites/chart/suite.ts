import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect as expectAtOnce, type Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { parseAllDocuments } from 'yaml';
import { startChromium } from '../../../harness/chromium.ts';
import { condaProgram } from '../../../harness/conda.ts';
import { freePort, freshDirectory, installApacheVersion, run } from '../../../harness/index.ts';
import { forward, type NetworkHost, SUBNET, whyNoNamespaces } from '../../../harness/network.ts';
import { HEADLESS, StatefulSet } from '../../../harness/stateful-set.ts';
import { makeCertificates } from '../../certificates.ts';
import type { Suite, SuiteReport } from '../../report.ts';
import { submitSignIn } from '../../sign-in.ts';
import { checkManifests } from '../manifests.ts';
import { type ContainerSpec, DashboardPod } from './pod.ts';

const CHART = fileURLToPath(new URL('../../../../apps/server/chart', import.meta.url));
const HOST = 'zk.example.test';
const PASSWORD = 'correct horse battery';
const FILES = { '/secrets/admin/password': PASSWORD };
const PATIENCE = { timeout: 60_000 };
const expect = expectAtOnce.configure(PATIENCE);

/** Runs the container that the Helm chart renders beside Apache's pods, behind nginx. */
export const chartSuite: Suite = {
  name: 'chart',
  obstacle: whyNoNamespaces,
  async run(report) {
    const port = await freePort();
    const url = `https://${HOST}:${port}/zk/`;
    const rendered = await render({ publicUrl: url });
    await report.check('the rendered resources fit their schemas', () => checkManifests(rendered));
    await report.check('Helm refuses a name that YAML reads as a number', async () => {
      const admin = { user: 12_345_678, passwordSecret: 'admin' };
      await expect(render({ publicUrl: url, admin })).rejects.toThrow(/admin.user/);
    });
    await report.check('the ingress has its host in lower case, and `secrets` may be null', async () => {
      const other = await render({ publicUrl: url.replace(HOST, HOST.toUpperCase()), secrets: null });
      expect(other).toContain(`host: "${HOST}"`);
    });
    await installApacheVersion('3.9.6');
    const set = await StatefulSet.start('apache-3.9.6', []);
    const [ingress, certificates] = [await set.addClient(), await makeCertificates()];
    const endForward = forward({ port }, { host: ingress, port });
    const browser = await startChromium(`--host-resolver-rules=MAP ${HOST} 127.0.0.1`);
    const untilReady = async (pod: DashboardPod): Promise<void> => {
      pod.start();
      await expect(() => pod.probe(ingress)).toPass(PATIENCE);
    };
    try {
      const pod = new DashboardPod(await set.addClient(), containerOf(rendered), FILES);
      startNginx(ingress, port, certificates, pod.addressOf('http'));
      await untilReady(pod);
      const page = await browser.newPage({
        locale: 'en-US',
        reducedMotion: 'reduce',
        ignoreHTTPSErrors: true,
      });
      await useDashboard(report, page, url, set);
      await report.check('the account and the failover outlive the pod', async () => {
        expect(await pod.stop()).toBe(0);
        await untilReady(pod);
        await signIn(page, `${url}c/orders/failover`);
        await expect(page.getByTestId('failover-numbers')).toHaveAttribute('data-state', 'ended');
      });
      await report.check('the probes pass if the dashboard itself uses TLS', async () => {
        const env = ['CERT', 'KEY'].map((part) => ({
          name: `VIVARIUM_SERVER_TLS_${part}`,
          value: '/secrets/tls/pem',
        }));
        const spec = containerOf(await render({ publicUrl: url, env, secrets: ['tls'] }));
        const files = {
          ...FILES,
          '/secrets/tls/pem': readFileSync(join(certificates, 'server.pem'), 'utf8'),
        };
        await untilReady(new DashboardPod(await set.addClient(), spec, files));
      });
    } finally {
      await Promise.all([browser.close(), endForward()]);
      await set.end();
    }
  },
};

async function render(values: object): Promise<string> {
  const input = JSON.stringify({
    image: 'vivarium',
    ensembles: [{ name: 'orders', title: '订单: "east"', connect: HEADLESS }],
    admin: { passwordSecret: 'admin' },
    trustedProxies: [`${SUBNET}.0/24`],
    ingress: { className: 'nginx', tlsSecret: 'tls' },
    ...values,
  });
  const helm = await condaProgram('helm', 'kubernetes-helm');
  const { code, stdout, stderr } = await run(helm, ['template', 'vivarium', CHART, '-f', '-'], { input });
  if (code !== 0) throw new Error(stderr);
  return stdout;
}

function containerOf(rendered: string): ContainerSpec {
  const resources = parseAllDocuments(rendered).map((document) => document.toJS());
  return resources.find(({ kind }) => kind === 'Deployment').spec.template.spec.containers[0];
}

/** Starts nginx with the lines that ingress-nginx generates for a rule. */
function startNginx(host: NetworkHost, port: number, certificates: string, upstream: string): void {
  const folder = freshDirectory('ingress');
  const config = `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate ${certificates}/server.crt;
    ssl_certificate_key ${certificates}/server.key;
    location /zk/ {
      proxy_pass http://${upstream};
      proxy_http_version 1.1;
      proxy_set_header Host $http_host;
      proxy_set_header X-Forwarded-For $remote_addr;
      proxy_set_header Upgrade $http_upgrade;
      proxy_set_header Connection $http_connection;
    }
  }
}`;
  writeFileSync(join(folder, 'nginx.conf'), config);
  host.spawn('/usr/sbin/nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'error.log']);
}

async function signIn(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await submitSignIn(page, 'admin', PASSWORD);
  await page.waitForURL(`${url}**`);
}

async function useDashboard(report: SuiteReport, page: Page, url: string, set: StatefulSet): Promise<void> {
  const { leader } = await set.untilLed();
  await report.check('a user signs in and sees three modes', async () => {
    await signIn(page, `${url}c/orders/ensemble`);
    const modes = page.getByTestId(/^member-card-/).getByTestId('mode');
    await expect
      .poll(async () => (await modes.allTextContents()).sort())
      .toEqual(['Mode: follower', 'Mode: follower', 'Mode: leader']);
  });
  await report.check('the user edits a znode', async () => {
    const other = new ZooKeeper(`127.0.0.1:${leader.port}`);
    try {
      await other.create('/flag', 'before');
      await page.goto(`${url}c/orders/tree?path=/flag`);
      await expect(page.locator('.cm-content')).toHaveText('before');
      await page.locator('.cm-content').fill('after');
      for (const name of ['Review changes', 'Save'])
        await page.getByRole('button', { name, exact: true }).click();
      await expect(page.getByTestId('node-version')).toHaveText('version 1');
      expect(Buffer.from((await other.getData('/flag')).data ?? []).toString()).toBe('after');
    } finally {
      await other.close();
    }
  });
  await report.check('the user watches a failover', async () => {
    await page.goto(`${url}c/orders/failover`);
    await set.killServer(leader);
    await expect(page.getByTestId('failover-numbers')).toHaveAttribute('data-state', 'ended');
    await expect(page.getByTestId('gap-ms')).toHaveAttribute('data-ms', /\d/);
  });
}
