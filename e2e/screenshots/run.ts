// Starts the large demo, stages an edit, a failover, a storm of reads and an outage of Solr, and writes the pictures
// in docs/images.

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { branchAt } from '../browser/overlaps.ts';
import { LAPTOP } from '../browser/page-checks.ts';
import { startChromium } from '../harness/chromium.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
import { takeOnApache } from './apache.ts';
import { filmFailover } from './failover.ts';

const PATIENCE_MS = 180_000;
/** Time for lazy parts, fonts and the first live figures of a page. */
const SETTLE_MS = 4_000;
/** Running time after which the charts of Metrics are filled. */
const RECORDED_MS = 270_000;
const DESKTOP = { width: 1440, height: 900 };
const STORM_READS = 150;
const STORM_PAUSE_MS = 100;

async function newPage(browser: Browser, vivarium: Vivarium, locale: string): Promise<Page> {
  const page = await browser.newPage({ locale, viewport: DESKTOP, timezoneId: 'UTC' });
  page.setDefaultTimeout(PATIENCE_MS);
  await vivarium.open(page);
  return page;
}

/** Waits until the page's heading has this text, and saves the window. Playwright itself cannot write WebP. */
async function capture(page: Page, name: string, heading: RegExp = /./): Promise<void> {
  await page.locator('main h1').filter({ hasText: heading }).waitFor({ state: 'attached' });
  await page.mouse.move(0, 0);
  await delay(SETTLE_MS);
  const devTools = await page.context().newCDPSession(page);
  const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 85 });
  writeFileSync(new URL(`../../docs/images/${name}.webp`, import.meta.url), Buffer.from(data, 'base64'));
  process.stdout.write(`docs/images/${name}.webp\n`);
}

async function storm(client: ZooKeeper, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await Promise.all(Array.from({ length: STORM_READS }, () => client.getData('/kafka/controller')));
    await delay(STORM_PAUSE_MS);
  }
}

/** Edits the demo's configuration, shows the review, and saves it. */
async function takeEdit(page: Page, origin: string): Promise<void> {
  await page.goto(`${origin}/c/local/tree?path=/demo/config/app.json`);
  const settings = { workers: 8, timeoutMs: 1_500, logLevel: 'debug' };
  await page.getByLabel('Data of the node, editable').fill(`${JSON.stringify(settings, null, 2)}\n`);
  await page.getByRole('button', { name: 'Review changes' }).click();
  await page.getByTestId('review').waitFor();
  await capture(page, 'tree');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Undo' }).first().waitFor();
}

async function takeAll(browser: Browser, vivarium: Vivarium): Promise<void> {
  const page = await newPage(browser, vivarium, 'en-US');
  const show = async (name: string, address = name, heading?: RegExp): Promise<void> => {
    await page.goto(`${vivarium.origin}/c/local/${address}`);
    await capture(page, name, heading);
  };
  await page.getByText('ClickHouse').filter({ visible: true }).first().waitFor();
  // The demo registers its brokers only after it has created the topics.
  await page.getByText('12 brokers are online').first().waitFor();

  // The README shows these two side by side, so they have one size.
  await page.setViewportSize(LAPTOP);
  await takeEdit(page, vivarium.origin);
  await filmFailover(page, vivarium.origin);
  await page.setViewportSize(DESKTOP);
  await page.goto(`${vivarium.origin}/c/local`);
  await branchAt(page, '/kafka').waitFor();
  await capture(page, 'overview', /members serve/);
  const chinese = await newPage(browser, vivarium, 'zh-CN');
  await branchAt(chinese, '/kafka').waitFor();
  await capture(chinese, 'overview.zh');
  await chinese.close();

  const client = new ZooKeeper(vivarium.members.join(','));
  await client.connect();
  const stop = new AbortController();
  const reading = storm(client, stop.signal);
  try {
    await page.goto(`${vivarium.origin}/c/local/applications?app=solr:/demo/solr`);
    await page.getByRole('button', { name: 'Stop solr-1' }).click();
    await page.locator('[data-testid=application-verdict][data-state=now]').waitFor();
    await page.setViewportSize(LAPTOP);
    await page.goto(`${vivarium.origin}/c/local/health`);
    await page.getByRole('main').getByText('solr-1').filter({ visible: true }).first().waitFor();
    await capture(page, 'health', /^\d+ problem/);
    await page.setViewportSize(DESKTOP);
    await show('applications', 'applications?app=solr:/demo/solr', /no working replica/);
    await delay(Math.max(0, RECORDED_MS - performance.now()));
    await show('metrics');
  } finally {
    stop.abort();
    await reading;
    await client.close();
  }
}

/** Stops the ensemble, damages the newest log of one member, and opens the members' folders. */
async function takeFiles(browser: Browser, vivarium: Vivarium): Promise<void> {
  await vivarium.stop();
  const members = [1, 2, 3].map((id) => join(vivarium.dataDir, `member-${id}`));
  const folder = join(vivarium.dataDir, 'member-2', 'version-2');
  const newest = readdirSync(folder)
    .filter((name) => name.startsWith('log.'))
    .sort()
    .at(-1);
  writeFileSync(join(folder, newest ?? ''), 'torn', { flag: 'r+' });
  const opened = await Vivarium.onFiles(vivarium.dataDir, members);
  try {
    await capture(await newPage(browser, opened, 'en-US'), 'files', /cannot start/);
  } finally {
    await opened.stop();
  }
}

// The pages show this path.
const dataDir = join(tmpdir(), 'vivarium');
mkdirSync(dataDir);
const vivarium = await Vivarium.on(0, dataDir, [
  '--demo',
  'large',
  '--backup-every',
  '1m',
  '--set',
  'snapCount=1000',
]);
const browser = await startChromium();
try {
  await takeAll(browser, vivarium);
  await takeFiles(browser, vivarium);
  await takeOnApache(
    await browser.newPage({ locale: 'en-US', viewport: LAPTOP, timezoneId: 'UTC' }),
    capture,
  );
} finally {
  await browser.close();
  await vivarium.discard();
}
