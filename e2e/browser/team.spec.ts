import type { Locator, Page } from '@playwright/test';
import { chooseDelete, deleteItem } from './node-menu.ts';
import { expectClean, PHONE, WIDE } from './page-checks.ts';
import { serveBehindProxy, signInAtProxy } from './team-server.ts';
import { expect, keepMessages, row, test } from './vivarium.ts';

let origin: string;
let stop: () => Promise<void>;

test.beforeAll(async ({ vivarium }) => {
  const connection = `connect: '${vivarium.members.join(',')}', watch: { probe: false, tap: false, adminPort: 0 }`;
  ({ origin, stop } = await serveBehindProxy(
    `ensembles:
  - { name: pay, ${connection}, mask: [/pay/key], writes: { mode: review, approval: subtree } }
  - { name: prod, ${connection}, tag: PROD, mask: [/kyes] }
access:
  - { role: admin, to: [user:ada], on: ['*'] }
  - { role: editor, to: [user:eve], on: ['*'], below: [/pay/config] }
  - { role: viewer, to: [user:vic], on: ['*'] }
  - { role: viewer, to: [user:pat], on: [pay] }
`,
    2,
  ));
});
test.afterAll(() => stop());
test.beforeEach(async ({ other }) => {
  for (const path of ['/pay', '/pay/config', '/pay/config/a', '/pay/config/b'])
    await other.create(path, 'plain');
  await other.create('/pay/key', 'sesame');
});

/** Opens a page as somebody whom a proxy has signed in. */
async function openAs(page: Page, user: string, address: string): Promise<void> {
  await page.goto('about:blank');
  await signInAtProxy(page.context(), user);
  await page.goto(`${origin}${address}`);
  await expect(page.locator('[data-link=live]').first()).toBeVisible();
}

const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });

async function expectBlocked(control: Locator, why: RegExp): Promise<void> {
  await expect(control).toBeDisabled();
  await expect(control).toHaveAttribute('title', why);
}

/** With `VIVARIUM_PICTURES=1`, takes a screenshot in English on a desktop, and one in Chinese on a phone. */
async function screenshots(page: Page, name: string): Promise<void> {
  if (process.env.VIVARIUM_PICTURES !== '1') return;
  // Dispatch the clicks, because an open dialog may cover the top bar.
  const speak = async (language: string): Promise<void> => {
    const menu = page.getByTestId('preferences');
    for (const each of [menu, button(page, language), menu]) await each.dispatchEvent('click');
  };
  await page.emulateMedia({ colorScheme: 'light' });
  await page.screenshot({ path: test.info().outputPath(`${name}.png`) });
  await speak('简体中文');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize(PHONE);
  await page.screenshot({ path: test.info().outputPath(`${name}-phone.png`) });
  await page.setViewportSize(WIDE);
  await speak('English');
}

test('actions that a role lacks are disabled and say why @ci', async ({ page }) => {
  await keepMessages(page);
  await openAs(page, 'vic', '/c/pay/tree?path=/pay/key');
  await expectBlocked(button(page, 'Reveal'), /requires the admin role/);
  await expectBlocked(button(page, 'Create child'), /editor role/);
  await expectBlocked(await deleteItem(page), /editor role/);
  await page.keyboard.press('Escape');
  await row(page, '/pay/config').click();
  await expect(page.getByTestId('node-path')).toHaveText('/pay/config');
  await page.keyboard.press('Delete');
  await expect(page.getByTestId('toast')).toContainText('requires the editor role');
  await page.locator('#node-acts').click();
  await page.getByRole('menuitem', { name: 'More' }).click();
  for (const name of [/^Rename/, /^Copy to/, /^Move/, /^Export/, /^Import/])
    await expectBlocked(page.getByRole('menuitem', { name }), /editor role/);
  await expectClean(page);
  await screenshots(page, 'viewer');
  await page.getByRole('link', { name: 'Backups' }).click();
  await expect(page.getByRole('main')).toContainText('You do not have permission to use backups.');
  await expect(button(page, 'Back up now')).toHaveCount(0);

  await openAs(page, 'eve', '/c/pay/tree?path=/pay');
  await expectBlocked(await deleteItem(page), /only write at or below \/pay\/config/);
  await page.keyboard.press('Escape');

  await openAs(page, 'eve', '/c/prod/tree?path=/pay/config/a');
  await expectBlocked(button(page, 'Unlock…'), /writes: \{ mode: review \}/);
  await expectBlocked(button(page, 'Create child'), /Ask an operator or admin/);
  await expect(page.getByTestId('role-note')).toContainText('writes: { mode: review }');
  await expect(button(page, 'Unlock to edit…')).toHaveCount(0);
  await screenshots(page, 'locked');
});

test('the second person sees the plan before approving, and the author cannot approve @ci', async ({
  page,
  other,
}) => {
  await openAs(page, 'eve', '/c/pay/tree?path=/pay/config');
  const dialog = page.getByRole('dialog');
  await chooseDelete(page);
  await dialog.getByText('Add a reason or ticket').click();
  await dialog.getByLabel('Reason').fill('The service is retired');
  await dialog.getByLabel('Ticket number').fill('OPS-7');
  await button(dialog, 'Request approval').click();
  await expect(dialog).toContainText('A second person must approve this job');
  await expect(button(dialog, 'Approve…')).toHaveCount(0);

  await openAs(page, 'ada', '/c/pay/jobs');
  await expect(page.getByText('1 job is waiting for approval.')).toBeVisible();
  await page.getByRole('link', { name: 'Delete /pay/config and its descendants' }).click();
  await expect(page.getByTestId('job-plan')).toContainText('The service is retired');
  await screenshots(page, 'plan');
  await button(page, 'Approve…').click();
  for (const text of ['/pay/config', '3 znodes', 'eve', 'The service is retired', 'OPS-7'])
    await expect(dialog.getByTestId('job-plan')).toContainText(text);
  await expectClean(page);
  await screenshots(page, 'approve');
  expect(await other.exists('/pay/config')).not.toBeNull();
  await button(dialog, 'Approve').click();
  await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'done');
  expect(await other.exists('/pay/config')).toBeNull();

  await page.goto(`${origin}/c/pay/tree?path=/pay/key`);
  await button(page, 'Reveal').click();
  await expect(page.getByLabel('Znode data, editable')).toHaveText('sesame');
  await button(page, 'Value actions').click();
  await expect(page.getByRole('menu')).not.toContainText('Download');
});

test('the second person sees the values of a copy, and that it widens access @release', async ({
  page,
  other,
}) => {
  await other.create('/pay/config/closed', null, { acl: [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }] });
  await other.create('/pay/config/a/url', 'db.example');
  await openAs(page, 'eve', '/c/pay/tree?path=/pay/config/a');
  await expect(page.getByTestId('node-version')).toBeVisible();
  await page.locator('#node-acts').click();
  await page.getByRole('menuitem', { name: 'Copy to…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Destination path').fill('/pay/config/closed/a');
  await dialog.getByText('Add a reason or ticket').click();
  await dialog.getByLabel('Reason').fill('A second instance');
  await dialog.getByLabel('Ticket number').fill('OPS-8');
  await button(dialog, 'Request approval').click();
  await expect(dialog).toContainText('A second person must approve this job');
  await expect(button(dialog, 'Approve…')).toHaveCount(0);

  await openAs(page, 'ada', '/c/pay/jobs');
  await page.getByRole('link', { name: 'Copy /pay/config/a to /pay/config/closed/a' }).click();
  await expect(page.locator('[data-warning=widerThanParent]')).toBeVisible();
  await screenshots(page, 'wider-plan');
  await button(page, 'Approve…').click();
  for (const text of ['This widens access', 'db.example', 'world:anyone:cdrwa'])
    await expect(dialog.getByTestId('plan')).toContainText(text);
  await screenshots(page, 'wider-approve');
  await button(dialog, 'Approve').click();
  await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'done');
  await other.sync('/');
  expect(await other.exists('/pay/config/closed/a/url')).not.toBeNull();
});

test('an admin is warned about a mask that matches no znode, and can dismiss the warning @release', async ({
  page,
}) => {
  await openAs(page, 'ada', '/c/prod/tree');
  const warnings = page.getByTestId('guard-warnings');
  await expect(warnings).toContainText('The mask “/kyes” does not match any znode');
  await button(warnings, 'Dismiss').click();
  await expect(warnings).toBeHidden();
});

test('an ensemble that the user may not view shows one message @release', async ({ page }) => {
  await openAs(page, 'pat', '/c/pay');
  await page.goto(`${origin}/c/prod/tree`);
  await expect(page.getByRole('alert')).toHaveText(/You do not have access to prod.*viewer role/);
  await expect(page.getByRole('navigation')).toHaveCount(0);
  await expect(page.getByRole('banner')).not.toContainText('Connecting');
  await expectClean(page);
  await page.getByRole('link', { name: 'Why is this not allowed?' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('You cannot view this ensemble.');
});
