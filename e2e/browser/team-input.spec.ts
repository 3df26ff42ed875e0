import type { Browser, BrowserContext, Locator, Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { expectClean, LAPTOP } from './page-checks.ts';
import { jumpTo, pressOn } from './real-input.ts';
import { serveBehindProxy, signInAtProxy } from './team-server.ts';
import { expect, keepMessages, test } from './vivarium.ts';

const TABLE = '/c/pay/tree?path=/pay';

let origin: string;
let stop: () => Promise<void>;
const contexts: BrowserContext[] = [];

test.beforeAll(async ({ vivarium }) => {
  const connection = `connect: '${vivarium.members.join(',')}', watch: { probe: false, tap: false, adminPort: 0 }`;
  ({ origin, stop } = await serveBehindProxy(
    `ensembles:
  - { name: pay, ${connection}, writes: { mode: review, approval: subtree } }
access:
  - { role: editor, to: [user:ada, user:eve], on: ['*'] }
`,
  ));
});
test.afterAll(() => stop());
test.beforeEach(async ({ other }) => {
  await other.create('/pay');
  for (const name of ['a', 'b']) await other.create(`/pay/${name}`, 'old');
});
test.afterEach(() => Promise.all(contexts.splice(0).map((context) => context.close())));

const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true, disabled: false });

async function open(page: Page, address = TABLE): Promise<Page> {
  await page.goto(`${origin}${address}`);
  await expect(page.locator('[data-link=live]').first()).toBeVisible();
  return page;
}

async function newTab(context: BrowserContext): Promise<Page> {
  const page = await context.newPage();
  page.on('dialog', (dialog) => void dialog.accept());
  await keepMessages(page);
  return open(page);
}

async function browserOf(browser: Browser, user: string): Promise<Page> {
  const context = await browser.newContext({ viewport: LAPTOP });
  contexts.push(context);
  await signInAtProxy(context, user);
  return newTab(context);
}

async function edit(page: Page, name: string, text: string): Promise<void> {
  await pressOn(page.locator(`[data-child=${name}] [data-editable=true]`));
  await page.keyboard.type(`${text}\n`);
}

async function requestSave(page: Page): Promise<void> {
  await edit(page, 'a', 'new-a');
  await edit(page, 'b', 'new-b');
  await pressOn(button(page.getByTestId('edits'), 'Request approval'));
  await pressOn(button(page.getByRole('dialog'), 'Request approval'));
}

async function expectWaiting(page: Page): Promise<void> {
  await expect(page.getByTestId('waiting-save')).toContainText('2 changes in /pay are waiting for approval');
  for (const name of ['a', 'b'])
    await expect(page.locator(`[data-child=${name}]`)).toContainText(
      new RegExp(`old → new-${name}.*waiting`),
    );
  await expect(page.getByTestId('edits')).toHaveCount(0);
}

async function openNewestJob(page: Page): Promise<void> {
  await pressOn(page.locator('#jobs-button'));
  await pressOn(page.getByRole('region', { name: 'Jobs' }).getByRole('listitem').first().getByRole('link'));
}

async function approve(browser: Browser): Promise<void> {
  const page = await browserOf(browser, 'ada');
  await expect(page.getByTestId('waiting-save')).toHaveCount(0);
  await openNewestJob(page);
  await button(page, 'Approve…').click();
  await button(page.getByRole('dialog'), 'Approve').click();
  await expect(page.getByRole('dialog', { name: 'Approve this job?' })).toHaveCount(0);
}

async function storedValues(client: ZooKeeper): Promise<string[]> {
  await client.sync('/');
  const reads = await Promise.all(['/pay/a', '/pay/b'].map((path) => client.getData(path)));
  return reads.map(({ data }) => Buffer.from(data ?? []).toString());
}

const storageOf = (page: Page): Promise<string> =>
  page.evaluate(() => JSON.stringify([sessionStorage, localStorage]));

test('a save that awaits approval shows as waiting in every tab, and can be withdrawn @ci', async ({
  browser,
  other,
}) => {
  const page = await browserOf(browser, 'eve');
  await requestSave(page);
  await expectWaiting(page);
  await page.reload();
  await expectWaiting(page);
  await expectClean(page);
  await expectWaiting(await newTab(page.context()));

  await page.bringToFront();
  await pressOn(button(page, 'Withdraw request'));
  await expect(page.getByTestId('edits')).toContainText('2 unsaved changes');
  await expect(page.getByTestId('waiting-save')).toHaveCount(0);
  await expect(page.locator('#jobs-button')).toHaveAttribute('data-busy', 'false');
  expect(await storedValues(other)).toEqual(['old', 'old']);

  await pressOn(button(page.getByTestId('edits'), 'Request approval'));
  await pressOn(button(page.getByRole('dialog'), 'Request approval'));
  await expectWaiting(page);
  await approve(browser);
  await expect(page.getByTestId('toast')).toContainText('Saved 2 values');
  await expect(page.getByTestId('waiting-save')).toHaveCount(0);
  await expect(page.getByTestId('edits')).toHaveCount(0);
  expect(await storedValues(other)).toEqual(['new-a', 'new-b']);
});

test('a request that is withdrawn after its tab was closed returns as unsaved changes @ci', async ({
  browser,
}) => {
  const sender = await browserOf(browser, 'eve');
  await requestSave(sender);
  await expectWaiting(sender);
  await sender.close();
  const page = await newTab(sender.context());
  await expectWaiting(page);
  await pressOn(button(page, 'Withdraw request'));
  await expect(page.getByTestId('edits')).toContainText('2 unsaved changes');
  await expect(page.locator('[data-value]')).toHaveText(['old → new-a', 'old → new-b']);
});

test('a requested ACL is no longer a draft after its dialog was left with Back @ci', async ({ browser }) => {
  const page = await open(await browserOf(browser, 'eve'), '/c/pay/ensemble');
  await jumpTo(page, '/pay');
  await pressOn(page.getByRole('tab', { name: 'ACL' }));
  await pressOn(button(page, 'Edit ACL'));
  await page.getByTestId('acl-rows').getByRole('checkbox').first().uncheck();
  await page.getByLabel(/^Also set this ACL/).check();
  await page
    .getByTestId('acl-editor')
    .getByRole('button', { name: /^Preview/ })
    .click();
  await button(page, 'Request approval').click();
  await expect(button(page, 'Withdraw request')).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.goForward();
  await expect(button(page, 'Edit ACL')).toBeVisible();
  await openNewestJob(page);
  await button(page, 'Withdraw request').click();
  await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'cancelled');
});

test('a request whose response was lost cannot be discarded, and returns as drafts if it fails @ci', async ({
  browser,
  other,
}) => {
  const page = await browserOf(browser, 'eve');
  await page.route('**/bulk/edit', async (route) => {
    await route.fetch();
    await route.abort();
  });
  await requestSave(page);
  await expectWaiting(page);
  await other.setData('/pay/b', 'theirs');
  await approve(browser);
  await expect(page.getByTestId('toast')).toContainText('Your changes were not saved.');
  await expect(page.getByTestId('edits')).toContainText('2 unsaved changes');
  expect(await storedValues(other)).toEqual(['old', 'theirs']);
});

test('signing out asks about the unsaved changes of all tabs, and then clears them @ci', async ({
  browser,
}) => {
  const second = await browserOf(browser, 'eve');
  await edit(second, 'b', 'hunter2-b');
  const page = await newTab(second.context());
  await edit(page, 'a', 'hunter2-a');
  await open(page, '/c/pay/cli');
  await pressOn(page.getByRole('textbox', { name: 'Command' }));
  await page.keyboard.type('get /hunter2\n');
  await expect.poll(() => storageOf(page)).toContain('get /hunter2');
  await page.getByTestId('preferences').click();
  await button(page, 'eve: Sign out').click();
  await expect(page.getByRole('dialog').last()).toContainText('unsaved changes to 2 znodes: /pay/a, /pay/b');
  const prompts: string[] = [];
  for (const tab of [page, second]) tab.on('dialog', (dialog) => prompts.push(dialog.type()));
  await Promise.all([
    page.waitForEvent('load'),
    second.waitForEvent('load'),
    button(page, 'Discard and sign out').click(),
  ]);
  expect(prompts).toEqual([]);
  for (const tab of [page, second]) {
    await open(tab);
    expect(await storageOf(tab)).not.toContain('hunter2');
    await expect(tab.getByTestId('edits')).toHaveCount(0);
  }
});

test('drafts outlast an expired sign-in, but not a sign-in as someone else @ci', async ({ browser }) => {
  const page = await browserOf(browser, 'eve');
  const context = page.context();
  await edit(page, 'a', 'hunter2');
  await signInAtProxy(context, 'eve');
  await open(page);
  await expect(page.getByTestId('edits')).toContainText('1 unsaved change');

  await signInAtProxy(context, 'ada');
  await open(page);
  expect(await storageOf(page)).not.toContain('hunter2');
  await expect(page.getByTestId('edits')).toHaveCount(0);
});
