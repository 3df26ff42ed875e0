import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { startChromium } from '../../../harness/chromium.ts';
import {
  freePort,
  freshDirectory,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
} from '../../../harness/index.ts';
import { forward, type NetworkHost, SUBNET, whyNoNamespaces } from '../../../harness/network.ts';
import { expect, newPage, PATIENCE_MS } from '../../../harness/page.ts';
import { StatefulSet } from '../../../harness/stateful-set.ts';
import { makeCertificates } from '../../certificates.ts';
import type { Suite, SuiteReport } from '../../report.ts';
import { submitSignIn } from '../../sign-in.ts';
import { DashboardPod } from './pod.ts';
import { containerOf, render } from './render.ts';
import { checkValues } from './values.ts';

const HOST = 'zk.example.test';
const PASSWORD = 'correct horse battery';
const FILES = { '/secrets/admin/password': PASSWORD };

/** Runs the container that the Helm chart renders beside Apache's pods, behind a forwarded port and behind nginx. */
export const chartSuite: Suite = {
  name: 'chart',
  tag: 'release',
  obstacle: whyNoNamespaces,
  async run(report) {
    const port = await freePort();
    const url = `https://${HOST}:${port}/zk/`;
    const proxied = {
      publicUrl: url,
      trustedProxies: [`${SUBNET}.0/24`],
      ingress: { className: 'nginx', tlsSecret: 'tls' },
    };
    await checkValues(report, proxied);
    await installApacheVersion(NEWEST_APACHE);
    const set = await StatefulSet.start(NEWEST_KIND, []);
    const [ingress, certificates] = [await set.addClient(), await makeCertificates()];
    const endForwards = [forward({ port }, { host: ingress, port })];
    const browser = await startChromium(`--host-resolver-rules=MAP ${HOST} 127.0.0.1`);
    const untilReady = async (pod: DashboardPod): Promise<void> => {
      pod.start();
      await expect(() => pod.probe(ingress)).toPass({ timeout: PATIENCE_MS });
    };
    try {
      const pod = new DashboardPod(await set.addClient(), containerOf(await render(proxied)), FILES);
      startNginx(ingress, port, certificates, pod.addressOf('http'));
      await untilReady(pod);
      const page = await newPage(browser, { ignoreHTTPSErrors: true });
      const [trialHost, localPort] = [await set.addClient(), await freePort()];
      const trial = new DashboardPod(trialHost, containerOf(await render()), FILES);
      endForwards.push(forward({ port: localPort }, { host: trialHost, port: 8080 }));
      await untilReady(trial);
      await useDashboard(
        report,
        page,
        `http://localhost:${localPort}/`,
        set,
        'with the defaults and a forwarded port',
      );
      await trial.stop();
      await useDashboard(report, page, url, set, 'behind nginx');
      await watchFailover(report, page, url, set);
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
        const spec = containerOf(await render({ ...proxied, env, secrets: ['tls'] }));
        const files = {
          ...FILES,
          '/secrets/tls/pem': readFileSync(join(certificates, 'server.pem'), 'utf8'),
        };
        await untilReady(new DashboardPod(await set.addClient(), spec, files));
      });
    } finally {
      await Promise.all([browser.close(), ...endForwards.map((end) => end())]);
      await set.end();
    }
  },
};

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

async function useDashboard(
  report: SuiteReport,
  page: Page,
  url: string,
  set: StatefulSet,
  how: string,
): Promise<void> {
  const { leader } = await set.untilLed();
  await report.check(`${how}, a user signs in and sees three modes`, async () => {
    await signIn(page, `${url}c/orders/ensemble`);
    const modes = page.getByTestId(/^member-card-/).getByTestId('mode');
    await expect
      .poll(async () => (await modes.allTextContents()).sort())
      .toEqual(['Follower', 'Follower', 'Leader']);
  });
  await report.check(`${how}, the user edits a znode`, async () => {
    const other = new ZooKeeper(`127.0.0.1:${leader.port}`);
    try {
      await other.create('/flag', 'before');
      await page.goto(`${url}c/orders/tree?path=/flag`);
      await expect(page.locator('.cm-content')).toHaveText('before');
      await page.locator('.cm-content').fill('after');
      for (const name of ['Save all', 'Save']) await page.getByRole('button', { name, exact: true }).click();
      await expect(page.getByTestId('node-version')).toHaveText('version 1');
      expect(Buffer.from((await other.getData('/flag')).data ?? []).toString()).toBe('after');
      await other.delete('/flag');
    } finally {
      await other.close();
    }
  });
}

async function watchFailover(report: SuiteReport, page: Page, url: string, set: StatefulSet): Promise<void> {
  const { leader } = await set.untilLed();
  await report.check('the user watches a failover', async () => {
    await page.goto(`${url}c/orders/failover`);
    await set.killServer(leader);
    await expect(page.getByTestId('failover-numbers')).toHaveAttribute('data-state', 'ended');
    await expect(page.getByTestId('gap-ms')).toHaveAttribute('data-ms', /\d/);
  });
}
