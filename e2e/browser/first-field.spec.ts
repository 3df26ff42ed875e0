import { chooseMore } from './node-menu.ts';
import { expect, test, treeUrl } from './vivarium.ts';

test('typing reaches the main field of a form that has just opened, and replaces its default @ci', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/first-field', '/first-field/child']) await other.create(path);
  await vivarium.open(page, treeUrl('/first-field'));
  const dialog = page.getByRole('dialog');
  await page.locator('#node-acts').click();
  await chooseMore(page, 'Clean up leftovers…');
  await expect(dialog).toBeVisible();
  await page.keyboard.type('14');
  await expect(dialog.getByRole('spinbutton')).toHaveValue('14');
  await dialog.getByRole('button', { name: 'Cancel' }).click();

  await page.getByRole('tab', { name: 'ACL' }).click();
  await page.getByRole('button', { name: 'Edit ACL' }).dblclick();
  await expect(page.getByTestId('acl-editor').getByRole('button', { name: 'Save' })).toBeDisabled();
  const add = page.getByRole('button', { name: 'Add an entry' });
  await add.click();
  await page.keyboard.type('ann:secret');
  const rows = page.getByTestId('acl-rows');
  await expect(rows.getByRole('textbox').last()).toHaveValue('ann:secret');
  await rows
    .getByRole('button', { name: /^Remove/ })
    .last()
    .click();
  await expect(add).toBeFocused();

  await page.locator('#node-acts').click();
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  await page.keyboard.type('a=1');
  await expect(dialog.getByLabel('Or paste text')).toHaveValue('a=1');
});
