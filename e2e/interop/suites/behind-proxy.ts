import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { row } from '../../browser/vivarium.ts';
import { startChromium } from '../../harness/chromium.ts';
import { freePort, freshDirectory, run, spawnGroup, startServer } from '../../harness/index.ts';
import { expect, newPage } from '../../harness/page.ts';
import { makeCertificates } from '../certificates.ts';
import { startNginx } from '../nginx.ts';
import type { Suite, SuiteReport } from '../report.ts';
import { submitSignIn } from '../sign-in.ts';
import { checkProxyFaults } from './proxy-faults.ts';

const LAUNCHER = fileURLToPath(new URL('../../../apps/cli/bin/vivarium.js', import.meta.url));
const PASSWORD = 'correct horse battery';
/** The proxy connects from this address, and everybody else from 127.0.0.1. */
const PROXY = '127.0.0.2';
const VISITOR = '192.0.2.7';
const HOST = 'zk.example.test';

interface Ports {
  readonly own: number;
  readonly proxy: number;
  /** Port of a proxy that does not forward the Host header. */
  readonly careless: number;
}

/** Tests `vivarium serve` in a real Chromium, behind nginx with TLS and a URL path prefix. */
export const behindProxySuite: Suite = {
  name: 'behind a proxy',
  tag: 'release',
  async run(report) {
    const member = await startServer({ kind: 'vivarium' });
    const ports = { own: await freePort(), proxy: await freePort(), careless: await freePort() };
    const [folder, certificates] = [freshDirectory('behind-proxy'), await makeCertificates()];
    const file = join(folder, 'vivarium.yaml');
    writeFileSync(file, configOf(ports, member.address));
    const account = await run(process.execPath, [LAUNCHER, 'account', 'add', 'ada', '--config', file], {
      input: `${PASSWORD}\n`,
    });
    if (account.code !== 0) throw new Error(account.stderr);
    const server = spawnGroup(process.execPath, [LAUNCHER, 'serve', '--config', file], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const events: Event[] = [];
    createInterface({ input: server.stdout! }).on('line', (line) => events.push(JSON.parse(line) as Event));
    const proxy = startNginx(folder, serversOf(ports, certificates));
    const browser = await startChromium(`--host-resolver-rules=MAP ${HOST} 127.0.0.1`);
    const other = new ZooKeeper(member.address);
    try {
      await other.connect();
      await expect.poll(() => events.some(({ event }) => event === 'ensemble-started')).toBe(true);
      const page = await newPage(browser, { ignoreHTTPSErrors: true });
      await visit(report, page, other, ports, events);
      await checkProxyFaults(report, page, member.address);
    } finally {
      await other.close();
      await browser.close();
      proxy.kill('SIGTERM');
      server.kill('SIGTERM');
      await member.stop();
    }
  },
};

interface Event {
  readonly event: string;
  readonly ip?: string;
}

async function visit(
  report: SuiteReport,
  page: Page,
  other: ZooKeeper,
  ports: Ports,
  events: readonly Event[],
): Promise<void> {
  const base = `https://${HOST}:${ports.proxy}/zk/`;
  const strays: string[] = [];
  page.on('request', (request) => {
    if (!request.url().startsWith(base) && /^https?:/.test(request.url())) strays.push(request.url());
  });
  await report.check('people sign in below the path, and arrive where they wanted to go', async () => {
    await page.goto(`${base}c/one/tree?path=/`);
    await submitSignIn(page, 'ada', PASSWORD);
    await page.waitForURL(`${base}c/one/tree?**`);
  });
  await report.check('changes arrive through the proxy by the socket', async () => {
    await other.create('/seen', 'new');
    await expect(row(page, '/seen')).toBeVisible();
    await other.delete('/seen');
    await expect(row(page, '/seen')).toHaveCount(0);
  });
  await report.check('links and a reload stay below the path', async () => {
    for (const area of ['ensemble', 'activity', 'metrics', 'sessions']) {
      await page.locator(`nav a[href^="/zk/c/one/${area}"]`).first().click();
      await page.waitForURL(`${base}c/one/${area}**`);
      await expect(page.getByRole('main')).toBeVisible();
    }
    await page.reload();
    await expect(page.getByRole('main')).toBeVisible();
    expect(strays).toEqual([]);
  });
  await report.check('only the trusted proxy says from where a request came', async () => {
    expect(events.find(({ event }) => event === 'sign-in')?.ip).toBe(VISITOR);
    const headers = { 'x-forwarded-for': '198.51.100.1', host: `${HOST}:${ports.proxy}` };
    const asked = ['-s', ...Object.entries(headers).flatMap(([name, value]) => ['-H', `${name}: ${value}`])];
    await run('curl', [...asked, `http://127.0.0.1:${ports.own}/zk/api/server/me`]);
    await expect.poll(() => events.findLast(({ event }) => event === 'refused')?.ip).toBe('127.0.0.1');
  });
  await report.check('a proxy that drops the host gets a page with the missing line', async () => {
    await page.goto(`https://${HOST}:${ports.careless}/zk/`);
    await expect(page.locator('main')).toContainText('proxy_set_header Host $http_host;');
  });
}

const configOf = ({ own, proxy }: Ports, member: string): string => `version: 1
server:
  listen: 127.0.0.1:${own}
  publicUrl: https://${HOST}:${proxy}/zk/
  trustedProxies: [${PROXY}]
login: { local: true }
ensembles: [{ name: one, connect: "${member}", watch: { adminPort: 0 } }]
access: [{ role: admin, to: ['local:ada'], on: ['*'] }]
`;

function serversOf({ own, proxy, careless }: Ports, certificates: string): string {
  const server = (port: number, host: string): string => `
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate ${certificates}/server.crt;
    ssl_certificate_key ${certificates}/server.key;
    location /zk/ {
      proxy_pass http://127.0.0.1:${own};
      proxy_bind ${PROXY};
      ${host}
      proxy_set_header X-Forwarded-For ${VISITOR};
      proxy_http_version 1.1;
      proxy_set_header Upgrade $http_upgrade;
      proxy_set_header Connection $http_connection;
    }
  }`;
  return server(proxy, 'proxy_set_header Host $http_host;') + server(careless, '');
}
