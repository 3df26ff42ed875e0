// Writes the pictures in docs/images. Arguments name the scenes to take; by default all.

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Browser, Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { branchAt } from '../browser/overlaps.ts';
import { LAPTOP, prefer } from '../browser/page-checks.ts';
import { startChromium } from '../harness/chromium.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
import { takeOnApache } from './apache.ts';
import { filmFailover } from './failover.ts';
import { takeTasks } from './tasks.ts';

const PATIENCE_MS = 180_000;
/** Time for lazy parts, fonts and the first live figures of a page. */
const SETTLE_MS = 4_000;
/** Running time after which the charts of Metrics are filled. */
const RECORDED_MS = 210_000;
const DESKTOP = { width: 1440, height: 900 };
const STORM_READS = 150;
const STORM_PAUSE_MS = 100;
const SETTINGS = {
  'cache.ttl': '300s',
  'db.pool.max': '20',
  'db.pool.min': '4',
  'db.url': 'jdbc:mysql://db-1.internal:3306/checkout?useSSL=true',
  features: '{"giftCards":true,"expressShipping":false}',
  'kafka.brokers': 'kafka-0:9092,kafka-1:9092,kafka-2:9092',
  'kafka.topic': 'checkout-events',
  'log.level': 'info',
  'payment.timeout': '2500ms',
  'payment.url': 'https://payments.internal/v2',
  'redis.host': 'redis-main.internal',
  'redis.port': '6379',
};
const EDITS = { 'db.pool.max': '50', 'log.level': 'debug', 'redis.host': 'redis-new.internal' };

async function newPage(browser: Browser, vivarium: Vivarium, locale: string): Promise<Page> {
  const page = await browser.newPage({ locale, viewport: DESKTOP, timezoneId: 'UTC' });
  page.setDefaultTimeout(PATIENCE_MS);
  await vivarium.open(page);
  return page;
}

/** These pictures also appear in the Chinese README, so they are taken in both languages. */
const TRANSLATED = new Set(['rolling-restart', 'tree', 'health']);

/** Saves the window once it has settled. Playwright itself cannot write WebP. */
async function saveWindow(page: Page, name: string): Promise<void> {
  await page.mouse.move(0, 0);
  await delay(SETTLE_MS);
  const devTools = await page.context().newCDPSession(page);
  const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 85 });
  writeFileSync(new URL(`../../docs/images/${name}.webp`, import.meta.url), Buffer.from(data, 'base64'));
  process.stdout.write(`docs/images/${name}.webp\n`);
}

/** Waits until the page's heading has this text, and saves the window. */
async function capture(page: Page, name: string, heading: RegExp = /./): Promise<void> {
  await page.locator('main h1').filter({ hasText: heading }).waitFor({ state: 'attached' });
  await saveWindow(page, name);
  if (!TRANSLATED.has(name)) return;
  await prefer(page, '简体中文');
  await saveWindow(page, `${name}.zh`);
  await prefer(page, 'English');
}

async function storm(client: ZooKeeper, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await Promise.all(Array.from({ length: STORM_READS }, () => client.getData('/kafka/controller')));
    await delay(STORM_PAUSE_MS);
  }
}

/** Edits three settings of a service in the table, shows them unsaved, and saves them. */
async function takeEdit(page: Page, vivarium: Vivarium): Promise<void> {
  const client = new ZooKeeper(vivarium.members.join(','));
  for (const [name, value] of Object.entries(SETTINGS))
    await client.create(`/config/checkout/${name}`, value, { parents: true });
  await client.close();
  await page.goto(`${vivarium.origin}/c/local/tree?path=/config/checkout`);
  for (const [name, value] of Object.entries(EDITS)) {
    await page.locator(`[data-child="${name}"] [data-value][data-editable=true]`).dblclick();
    await page.keyboard.press('Control+a');
    await page.keyboard.type(`${value}\n`);
    await page.keyboard.press('Escape');
  }
  await capture(page, 'tree');
  await page.getByRole('button', { name: 'Save all' }).click();
  await page.getByRole('button', { name: 'Undo' }).first().waitFor();
}

/** Searches the settings of some services for a host, selects two matches, and plans to replace the host in them. */
async function takeSearch(page: Page, vivarium: Vivarium): Promise<void> {
  const client = new ZooKeeper(vivarium.members.join(','));
  for (const name of ['billing', 'catalog', 'orders', 'payments', 'shipping'])
    await client.create(`/shop/${name}/db.url`, `jdbc:mysql://db-old:3306/${name}`, { parents: true });
  await client.close();
  await page.goto(`${vivarium.origin}/c/local/tree?path=/shop`);
  const field = page.getByLabel('Search names, values or a path');
  await field.fill('db-old');
  await field.press('Enter');
  for (const name of [/orders/, /payments/])
    await page.getByRole('row', { name }).getByRole('checkbox').click();
  await capture(page, 'search');
  await page.getByRole('button', { name: 'Replace…' }).click();
  await page.getByLabel('Replace with').fill('db-new');
  await page.getByRole('button', { name: 'Replace in 2 values' }).waitFor();
  await capture(page, 'plan');
}

/** Takes the pictures of the demo that `npm start` shows. */
async function takeDemo(browser: Browser, vivarium: Vivarium): Promise<void> {
  const page = await newPage(browser, vivarium, 'en-US');
  await branchAt(page, '/demo/kafka').waitFor();
  await page.setViewportSize(LAPTOP);
  await takeEdit(page, vivarium);
  await filmFailover(page, vivarium.origin);
  for (const [name, locale] of Object.entries({ overview: 'en-US', 'overview.zh': 'zh-CN' })) {
    const overview = await newPage(browser, vivarium, locale);
    await branchAt(overview, '/demo/kafka').waitFor();
    await capture(overview, name);
    await overview.close();
  }
  await takeSearch(page, vivarium);
}

/** Stages a storm of reads, an outage of Solr and a damaged log in the large demo. */
async function takeIncidents(browser: Browser, vivarium: Vivarium): Promise<void> {
  const recorded = delay(RECORDED_MS);
  const page = await newPage(browser, vivarium, 'en-US');
  const show = async (name: string, address = name, heading?: RegExp): Promise<void> => {
    await page.goto(`${vivarium.origin}/c/local/${address}`);
    await capture(page, name, heading);
  };
  await page.getByText('ClickHouse').filter({ visible: true }).first().waitFor();
  // The demo registers its brokers only after it has created the topics.
  await page.getByText('12 brokers are online').first().waitFor();

  // This also keeps the election of the start out of the explanation of Solr's outage.
  await recorded;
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
    await capture(page, 'health', /^\d+ (critical problems?|warnings?)\./);
    await page.setViewportSize(DESKTOP);
    await show('applications', 'applications?app=solr:/demo/solr', /2 of 3 nodes/);
    await show('metrics');
  } finally {
    stop.abort();
    await reading;
    await client.close();
  }
  await takeFiles(browser, vivarium);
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

async function withDemo(browser: Browser, take: typeof takeDemo, ...flags: string[]): Promise<void> {
  // The pages show this path.
  const dataDir = join(tmpdir(), 'vivarium');
  mkdirSync(dataDir);
  const vivarium = await Vivarium.on(0, dataDir, flags);
  try {
    await take(browser, vivarium);
  } finally {
    await vivarium.discard();
  }
}

const SCENES: Readonly<Record<string, (browser: Browser) => Promise<void>>> = {
  demo: (browser) => withDemo(browser, takeDemo, '--demo', 'small'),
  tasks: (browser) =>
    withDemo(
      browser,
      async (_browser, vivarium) => takeTasks(await newPage(browser, vivarium, 'en-US'), vivarium, capture),
      ...['--demo', 'small', '--backup-every', '1m', '--alerts', join(import.meta.dirname, 'alerts.yaml')],
    ),
  incidents: (browser) =>
    withDemo(browser, takeIncidents, '--demo', 'large', '--backup-every', '1m', '--set', 'snapCount=1000'),
  apache: async (browser) =>
    takeOnApache(await browser.newPage({ locale: 'en-US', viewport: LAPTOP, timezoneId: 'UTC' }), capture),
};

const named = process.argv.slice(2);
for (const name of named.length > 0 ? named : Object.keys(SCENES)) {
  const take = SCENES[name];
  if (take === undefined) throw new Error(`${name}: must be one of ${Object.keys(SCENES).join(', ')}`);
  // Hinting rounds the width of each glyph to whole pixels, which nearly removes the spaces.
  const browser = await startChromium('--font-render-hinting=none');
  await take(browser).finally(() => browser.close());
}
