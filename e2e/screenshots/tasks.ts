import type { Browser, Page } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { LAPTOP } from '../browser/page-checks.ts';
import { serveBehindProxy, signInAtProxy } from '../browser/team-server.ts';
import type { Vivarium } from '../harness/vivarium-up.ts';

type Capture = (page: Page, name: string) => Promise<void>;

const TREE = {
  '/production/checkout/cache.ttl': '300s',
  '/production/checkout/db.properties': 'host=db-prod.internal\npool.max=20\npool.min=4\ntimeout=2500ms\n',
  '/production/checkout/legacy.gateway': 'on',
  '/production/checkout/log.level': 'info',
  '/production/checkout/redis.host': 'redis-main.internal',
  '/staging/checkout/cache.ttl': '600s',
  '/staging/checkout/db.properties': 'host=db-staging.internal\npool.max=50\npool.min=4\ntimeout=2500ms\n',
  '/staging/checkout/gift.cards': 'true',
  '/staging/checkout/log.level': 'debug',
  '/staging/checkout/redis.host': 'redis-main.internal',
};
const PROPERTIES =
  'cache.ttl=600s\nkafka.topic=checkout-events\nredis.host=redis-new.internal\nredis.port=6379\n';

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

/** Opens the plan for importing a properties file into the production settings. */
async function planImport(page: Page, connectionUrl: string): Promise<void> {
  await page.goto(`${connectionUrl}/tree?path=/production/checkout`);
  await page.getByRole('treeitem', { name: /^checkout/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  const dialog = page.getByRole('dialog');
  const file = { name: 'checkout.properties', mimeType: 'text/plain', buffer: Buffer.from(PROPERTIES) };
  await dialog.getByLabel('File').setInputFiles(file);
  await dialog.getByLabel('Overwrite existing znodes').check();
  await dialog.getByText('redis-new.internal').first().waitFor();
}

/** Requests an import on a team server, and shows it to the second person. */
async function takeApproval(browser: Browser, vivarium: Vivarium, capture: Capture): Promise<void> {
  const { origin, stop } = await serveBehindProxy(`ensembles:
  - { name: prod, connect: '${vivarium.members.join()}', watch: { adminPort: 0 }, writes: { approval: subtree } }
access:
  - { role: editor, to: [user:developer, user:reviewer], on: ['*'] }
`);
  const signIn = async (user: string): Promise<Page> => {
    const context = await browser.newContext({ locale: 'en-US', viewport: LAPTOP, timezoneId: 'UTC' });
    await signInAtProxy(context, user);
    return context.newPage();
  };
  try {
    const author = await signIn('developer');
    await planImport(author, `${origin}/c/prod`);
    await press(author, /^Request approval/);
    const page = await signIn('reviewer');
    await page.goto(`${origin}/c/prod/activity`);
    await page.locator('#jobs-button').click();
    await page.getByRole('region', { name: 'Jobs' }).getByRole('listitem').first().getByRole('link').click();
    await press(page, 'Approve…');
    await page.getByRole('dialog').getByText('redis-new.internal').first().waitFor();
    await capture(page, 'approval');
    for (const each of [author, page]) await each.context().close();
  } finally {
    await stop();
  }
}

/** Takes the pictures of everyday tasks in the demo: comparing, importing, backing up, and looking up clients and changes. */
export async function takeTasks(page: Page, vivarium: Vivarium, capture: Capture): Promise<void> {
  const client = new ZooKeeper(vivarium.members.join());
  for (const [path, value] of Object.entries(TREE)) await client.create(path, value, { parents: true });
  await client.close();
  const local = `${vivarium.origin}/c/local`;
  await page.setViewportSize(LAPTOP);

  await page.goto(`${local}/compare?path=/production/checkout&other=/staging/checkout`);
  await page.getByLabel('Select /production/checkout/gift.cards').check();
  await page.getByRole('grid', { name: 'Differences' }).getByText('db.properties').click();
  await capture(page, 'compare');

  await takeApproval(page.context().browser() as Browser, vivarium, capture);

  await planImport(page, local);
  await capture(page, 'import');
  await press(page, /^Import \(/);
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  await page.goto(`${local}/sessions`);
  await page
    .locator('[data-testid^=session-]')
    .filter({ hasText: /kafka|broker/i })
    .first()
    .click();
  await capture(page, 'clients');

  await page.goto(`${local}/activity`);
  await capture(page, 'activity');

  await page.goto(`${local}/backups`);
  await page.getByRole('button', { name: 'Restore…' }).nth(2).waitFor();
  await capture(page, 'backups');
}
