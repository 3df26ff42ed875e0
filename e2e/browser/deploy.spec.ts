import type { Page } from '@playwright/test';
import type { ZooKeeper } from '@vivarium/client';
import { deleteBackup } from './delete-backup.ts';
import { expectClean } from './page-checks.ts';
import { pressOn } from './real-input.ts';
import { expect, test } from './vivarium.ts';

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click();
const childrenOf = async (zk: ZooKeeper, path: string) => (await zk.getChildren(path)).children.sort();
const valueAt = async (zk: ZooKeeper, path: string) =>
  Buffer.from((await zk.getData(path)).data ?? []).toString();

test('Compare promotes filtered rows, a deletion and a single line @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const nodes = {
    '/staging': '',
    '/staging/db': 'pool=25\nhost=db-stg\n',
    '/staging/rps': '900',
    '/staging/secrets': 'test',
    '/production': '',
    '/production/db': 'pool=10\nhost=db-prod\n',
    '/production/old': '',
    '/production/rps': '500',
    '/production/secrets': 'real',
  };
  for (const [path, data] of Object.entries(nodes)) await other.create(path, data);
  await vivarium.open(page, '/c/local/compare?path=/production&other=/staging');
  const rows = page.getByRole('grid', { name: 'Differences' }).locator('[data-path]');
  await expect(rows).toHaveText([/^db.*pool=10 → 25/, /^old/, /^rps.*500 → 900/, /^secrets/]);
  // The pointer rests on the table, which then holds its rows until the click.
  const all = page.getByRole('grid', { name: 'Differences' }).locator('thead input');
  for (const selected of [3, 0]) {
    await rows.first().hover();
    await pressOn(all, 100);
    await expect(rows.locator('input:checked')).toHaveCount(selected);
  }
  await page.getByLabel('Select /production/secrets').check();
  await page.getByLabel('Filter differences').fill('-secrets');
  await expect(page).toHaveURL(/has=-secrets/);
  await expect(rows).toHaveCount(3);
  await rows.nth(1).click();
  await page.keyboard.press('ArrowUp');
  await expect(page.getByTestId('difference')).toContainText('+ pool=25');
  const lines = page.getByTestId('take-lines').getByRole('listitem');
  const boxes = async () => Promise.all((await lines.all()).map((line) => line.boundingBox()));
  const before = await boxes();
  await press(page, 'Take line pool=25');
  await expect(lines).toHaveText([/^pool.*Unsaved$/, /^host/]);
  expect(await boxes()).toEqual(before);
  await expectClean(page);
  await page.locator('#save-all').click();
  await page.getByRole('dialog').getByRole('button', { name: /^Save/ }).click();
  await expect.poll(() => valueAt(other, '/production/db')).toBe('pool=25\nhost=db-prod\n');
  await expect(rows.first()).not.toContainText('pool');
  for (const name of ['old', 'rps']) await page.getByLabel(`Select /production/${name}`).check();
  await press(page, 'Apply 2 here…');
  await press(page, 'Apply and delete 1 znode');
  await expect(rows).toHaveText([/^db/]);
  expect(await childrenOf(other, '/production')).toEqual(['db', 'rps', 'secrets']);
  expect([await valueAt(other, '/production/rps'), await valueAt(other, '/production/secrets')]).toEqual([
    '900',
    'real',
  ]);
});

test('a restore lists newer znodes deselected, and deletes only the selected one @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/pay', 'good');
  await vivarium.open(page, '/c/local/backups');
  await press(page, 'Back up now');
  await expect(page.getByTestId('backups-headline')).toContainText('and verified');
  await other.setData('/pay', 'bad');
  for (const name of ['flag', 'note']) await other.create(`/pay/${name}`, 'true');
  await page.getByRole('button', { name: 'Restore…' }).first().click();
  await press(page, 'A subtree');
  await page.getByLabel('Subtree path').fill('/pay');
  await page.keyboard.press('Enter');
  const flag = page.getByRole('dialog').getByRole('checkbox', { name: '/pay/flag' });
  await expect(page.getByRole('button', { name: 'Restore 1 znode' })).toBeEnabled();
  await expect(flag).not.toBeChecked();
  await flag.check();
  await press(page, 'Restore 1 and delete 1');
  await expect.poll(() => childrenOf(other, '/pay')).toEqual(['note']);
  expect(await valueAt(other, '/pay')).toBe('good');
  await deleteBackup(page);
});

test('an import prunes only after its guessed root is confirmed @ci', async ({ page, vivarium, other }) => {
  for (const path of ['/app', '/app/a', '/app/old']) await other.create(path, '');
  await vivarium.open(page, '/c/local/tree?path=/app');
  await page.getByRole('treeitem', { name: /^app/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.locator('textarea').fill('/staging/a=\n/staging/b=2');
  await press(page, 'Preview');
  await dialog.getByLabel('Target path').fill('/app');
  await dialog.getByLabel('Delete znodes that are not in the source').check();
  await expect(page.getByRole('button', { name: 'Import (1 write)' })).toBeVisible();
  await dialog.getByLabel('Confirm that “/staging” in the source corresponds to /app').check();
  await expect(dialog.locator('[data-step=delete]')).toContainText('old');
  await press(page, 'Import (1 write, 1 deletion)');
  await expect.poll(() => childrenOf(other, '/app')).toEqual(['a', 'b']);
});
