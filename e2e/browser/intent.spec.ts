import { chooseDelete } from './node-menu.ts';
import { confirm, expect, found, row, runCommand, test, treeUrl } from './vivarium.ts';

const PALETTE = { name: 'Znode, session, page, or command' };

test('killing the leader needs a confirmation, and another one if it would stop all writes @ci', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page, '/c/local');
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toContainText('3 of 3 voters');
  const first = await found(verdict, /(?<=leader )zk-\d/);
  const kill = page.getByRole('button', { name: 'Kill the leader' });
  const dialog = page.getByRole('dialog', { name: `Kill ${first}?` });

  // The second click of a double click must not confirm the dialog.
  await kill.dblclick();
  await expect(dialog.getByTestId('control-effect')).toContainText(
    `${first} will be killed. 2 of 3 voters will remain`,
  );
  await expect(dialog.getByRole('checkbox')).toHaveCount(0);
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(dialog).toHaveCount(0);
  await expect(verdict).toContainText('3 of 3 voters');

  await kill.click();
  await confirm(page);
  await expect(verdict).toContainText('2 of 3 voters');
  const second = await found(verdict, new RegExp(`(?<=leader )zk-\\d(?<!${first})`));
  await kill.click();
  const grave = page.getByRole('dialog', { name: `Kill ${second}?` });
  await expect(grave.getByTestId('control-effect')).toContainText(
    'Only 1 of 3 voters will remain (2 required)',
  );
  await expect(grave.getByRole('button', { name: `Kill ${second}` })).toBeDisabled();
  await page.keyboard.press('Escape');
  await expect(grave).toHaveCount(0);

  // Starting a member needs no confirmation.
  await runCommand(page, `Start ${first}`);
  await expect(verdict).toContainText('3 of 3 voters');
});

test('Enter in the palette does not pause a member before it is confirmed @ci', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page, '/c/local/ensemble');
  await expect(page.getByTestId('verdict')).toContainText('3 of 3 voters');
  await runCommand(page, 'Pause zk-1 for 15 s');
  const dialog = page.getByRole('dialog', { name: 'Pause zk-1 for 15 s?' });
  await expect(dialog).toContainText('zk-1 will not respond for 15 s.');
  await expect(page.getByTestId('member-card-zk-1')).not.toHaveAttribute('data-kind', 'paused');
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
});

test('text typed right after Ctrl K goes to the palette, also while the page loads @ci', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page, '/c/local');
  await expect(page.getByTestId('verdict')).toBeVisible();
  // Delay the page's code, as on a slow connection.
  await page.route(/\/assets\/.*\.js$/, async (route) => {
    await new Promise((resolve) => setTimeout(resolve, 300));
    await route.continue();
  });
  await page.reload({ waitUntil: 'commit' });
  await page.waitForFunction(() => 'takeEarlyKeys' in globalThis);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('ge');
  await expect(page.getByRole('combobox', PALETTE)).toHaveValue('ge');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('combobox', PALETTE)).toHaveCount(0);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('ge');
  await expect(page.getByRole('combobox', PALETTE)).toHaveValue('ge');
  await expect(page).toHaveURL(/\/c\/local$/);
});

test('text typed before a dialog opens goes to its first field @ci', async ({ page, vivarium, other }) => {
  await other.create('/typed-ahead');
  await vivarium.open(page, treeUrl('/typed-ahead'));
  await page.route(/\/assets\/create-dialog-.*\.js$/, async (route) => {
    await new Promise((resolve) => setTimeout(resolve, 500));
    await route.continue();
  });
  await expect(row(page, '/typed-ahead')).toBeVisible();
  await page.getByRole('tree').focus();
  await page.keyboard.press('Insert');
  await page.keyboard.type('child');
  await expect(page.getByRole('dialog').getByLabel('Name')).toHaveValue('child');
});

test('the delete dialog says what will be deleted, not what was deleted @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/announced');
  await other.create('/announced/a');
  await vivarium.open(page, treeUrl('/announced'));
  await chooseDelete(page);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByTestId('will-delete')).toHaveText('2 znodes will be deleted.');
  await expect(dialog).not.toContainText(/\bdone\b/);
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  expect(await other.exists('/announced/a')).not.toBeNull();
});
