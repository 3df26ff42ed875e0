import type { Locator } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import { startServer } from '../harness/index.ts';
import { openPage } from './menu.ts';
import { chooseMore } from './node-menu.ts';
import { PHONE } from './page-checks.ts';
import { editor, expect, keepMessages, row, test, treeUrl, Vivarium } from './vivarium.ts';

const widthOf = async (element: Locator): Promise<number> =>
  Math.round((await element.boundingBox())?.width ?? 0);

test('the editor gets half of a laptop’s window; divider and Events remember a choice @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/wide', 'text');
  await page.setViewportSize({ width: 1280, height: 720 });
  await vivarium.open(page, treeUrl('/wide'));
  await expect.poll(() => widthOf(editor(page))).toBeGreaterThanOrEqual(640);
  const node = () => widthOf(page.getByRole('region', { name: 'Znode', exact: true }));
  const events = page.getByRole('button', { name: 'Events', exact: true });
  await expect(events).toHaveAttribute('aria-expanded', 'false');
  await events.click();
  const divider = page.getByRole('separator');
  await divider.hover();
  const { x = 0, y = 0 } = (await divider.boundingBox()) ?? {};
  await page.mouse.down();
  await page.mouse.move(x + 4.5 + 192, y + 50);
  await page.mouse.up();
  await expect.poll(node).toBe(640);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(node).toBe(666);
  await page.reload();
  await expect.poll(node).toBe(666);
  await expect(events).toHaveAttribute('aria-expanded', 'true');
  await divider.dblclick();
  await expect.poll(node).toBe(832);
});

test('a small value on a laptop has at least 20 lines and at most 45 controls @release', async ({ page }) => {
  // On the shared server, each failover of an earlier test would add a link to the zxid strip.
  const vivarium = await Vivarium.start();
  try {
    const other = await vivarium.client();
    await other.create('/config');
    await other.create('/config/app.json', '{"pool":20,"timeoutMs":3000,"debug":true}');
    await other.close();
    await page.setViewportSize({ width: 1366, height: 650 });
    await vivarium.open(page, treeUrl('/config/app.json'));
    const lines = async (): Promise<number> =>
      (await page.locator('.cm-scroller').evaluate(({ clientHeight }) => clientHeight - 8)) /
      (await page
        .locator('.cm-line')
        .first()
        .evaluate(({ clientHeight }) => clientHeight));
    await expect.poll(lines).toBeGreaterThanOrEqual(20);
    const controls = page.locator('a[href], button, input, select, [contenteditable], [tabindex="0"]');
    await expect.poll(() => controls.filter({ visible: true }).count()).toBeLessThanOrEqual(45);
    await page.getByRole('button', { name: 'Maximize' }).click();
    await expect.poll(lines).toBeGreaterThanOrEqual(24);
    expect(await widthOf(editor(page))).toBeGreaterThan(1_000);
    await page.getByRole('button', { name: 'Value actions' }).click();
    await page.getByRole('menuitem', { name: 'Find' }).click();
    await expect(page.getByRole('textbox', { name: 'Find' })).toBeFocused();
    await page.keyboard.press('Escape');
    await editor(page).press('Escape');
    await expect(page.getByRole('tree')).toBeFocused();
    await page.getByRole('button', { name: 'Tree view options' }).click();
    await page.getByRole('menuitem', { name: 'Collapse all' }).click();
    await expect(row(page, '/config')).toHaveAttribute('aria-selected', 'true');
    await expect(row(page, '/config/app.json')).toHaveCount(0);
  } finally {
    await vivarium.discard();
  }
});

test('XML is formatted as an edit, and the root can be copied @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/xml', '<a><b> c </b></a>');
  await vivarium.open(page, treeUrl('/xml'));
  for (const name of ['Format XML', 'Save all', 'Save'])
    await page.getByRole('button', { name, exact: true }).click();
  await expect(page.getByTestId('node-version')).toHaveText('version 1');
  await row(page, '/').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Copy to…' }).click();
  await expect(page.getByTestId('plan-rows')).not.toContainText('world:anyone');
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  await expect(row(page, '/copy')).toBeVisible();
  await other.sync('/');
  expect(Buffer.from((await other.getData('/copy/xml')).data ?? []).toString()).toBe(
    '<a>\n  <b> c </b>\n</a>',
  );
});

test('a name that does not fit is shown whole for the mouse and the keyboard @release', async ({
  page,
  vivarium,
  other,
}) => {
  const name = 'long-name-'.repeat(20);
  await other.create(`/${name}`);
  await vivarium.open(page, treeUrl('/'));
  const whole = page.getByTestId('whole-name');
  await row(page, `/${name}`).hover();
  await expect(whole).toHaveText(name);
  await expect(whole).toBeInViewport({ ratio: 1 });
  await row(page, '/zookeeper').hover();
  await expect(whole).toHaveCount(0);
  await page.getByRole('tree').focus();
  await page.keyboard.press('ArrowDown');
  await expect(whole).toHaveText(name);
  await expect(page.getByTestId('node-path')).toHaveText(`/${name}`);
});

test('a row has the menu of its znode, for the mouse and for a finger @release', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/first', '/second']) await other.create(path);
  await vivarium.open(page, treeUrl('/first'));
  const items = page.getByRole('menuitem');
  await page.getByRole('button', { name: 'All actions' }).click();
  await expect(items.last()).toContainText('Delete');
  const own = await items.allTextContents();
  await row(page, '/second').click({ button: 'right', position: { x: 60, y: 8 } });
  await expect(row(page, '/second')).toHaveAttribute('aria-selected', 'true');
  await expect(items).toHaveText(own);
  await items.last().click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await expect.poll(() => other.exists('/second')).toBeNull();
  await page.setViewportSize(PHONE);
  await row(page, '/first').locator('[data-menu]').click();
  await items.filter({ hasText: 'Rename' }).click();
  await expect(page.getByLabel('New name')).toHaveValue('first');
});

test('a bookmark survives a reload, opens its znode, and says when that is gone @release', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/apps', '/apps/pay', '/brief']) await other.create(path);
  const item = (name: string) => page.getByRole('menuitem', { name, exact: true });
  const bookmarks = page.getByRole('button', { name: 'Bookmarks' });
  for (const path of ['/apps/pay', '/brief']) {
    await vivarium.open(page, treeUrl(path));
    await row(page, path).click({ button: 'right' });
    await chooseMore(page, 'Bookmark this znode');
    await expect(row(page, path)).toContainText('bookmarked');
  }
  await other.delete('/brief');
  await bookmarks.click();
  await expect(item('/brief (does not exist)')).toBeVisible();
  await item('Remove 1 bookmark to missing znodes').click();
  await bookmarks.click();
  await expect(page.getByRole('menuitem')).toHaveText(['/apps/pay', 'Bookmark this znode']);
  await item('/apps/pay').click();
  await expect(row(page, '/apps/pay')).toHaveAttribute('aria-selected', 'true');
});

test('the row of a pasted path comes into view from beyond the loaded children @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/many');
  await Promise.all(Array.from({ length: 1_200 }, (_, n) => other.create(`/many/n${1_000 + n}`)));
  await other.create('/many/n2150/leaf');
  await vivarium.open(page, treeUrl('/zookeeper', '&q=zoo'));
  await page.getByTestId('node-path').locator('b').click();
  await page.keyboard.insertText('/many/n2150/leaf');
  await page.keyboard.press('Enter');
  await expect(row(page, '/many/n2150/leaf')).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Show 699 more children' })).toBeInViewport();
});

test('a subtree is copied to another ensemble, whose page has the job and the undo @release', async ({
  page,
  vivarium,
  other,
}) => {
  const server = await startServer({ kind: 'vivarium' });
  const source = new ZooKeeper(server.address);
  const dashboard = await Vivarium.connectedTo(server.address);
  try {
    await source.create('/shop');
    await source.create('/shop/db', 'host=a');
    await keepMessages(page);
    await dashboard.open(page, '/add');
    await page.getByLabel(/^Connection string/).fill(vivarium.members.join(','));
    await page.getByLabel('Display name (optional)').fill('Payments');
    await page.getByText('Tap, probe, logs, and AdminServer').click();
    await page.getByLabel('AdminServer port').fill('0');
    await page.getByRole('button', { name: 'Test and add' }).click();
    await expect(page).toHaveURL(/\/c\/payments$/);
    await dashboard.open(page, treeUrl('/shop'));
    await row(page, '/shop').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy to…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Destination ensemble').selectOption({ label: 'Payments' });
    await expect(dialog.getByLabel('Destination path')).toHaveValue('/shop');
    await dialog.getByRole('button', { name: 'Continue…' }).click();
    await expect(dialog.getByTestId('plan-rows')).toContainText('host=a');
    expect(await other.exists('/shop')).toBeNull();
    await dialog.getByRole('button', { name: 'Copy', exact: true }).click();
    await expect(row(page, '/shop')).toHaveAttribute('aria-selected', 'true');
    await expect(page).not.toHaveURL(/source=/);
    await expect(page.getByTestId('toast')).toContainText('to Payments: /shop');
    await other.sync('/');
    expect(Buffer.from((await other.getData('/shop/db')).data ?? []).toString()).toBe('host=a');
    await openPage(page, 'Jobs');
    await page.getByRole('link', { name: /^Copy \S+: \/shop to \/shop$/ }).click();
    await page.getByRole('button', { name: 'Undo 2 writes' }).click();
    await dialog.getByRole('button', { name: 'Undo', exact: true }).click();
    await expect.poll(() => other.exists('/shop')).toBeNull();
    expect(await source.exists('/shop/db')).not.toBeNull();
  } finally {
    await source.close();
    await dashboard.discard();
    await server.kill();
  }
});
