import type { ZooKeeper } from '@vivarium/client';
import { chooseMore } from './node-menu.ts';
import { expectClean, LAPTOP } from './page-checks.ts';
import { pressOn } from './real-input.ts';
import { expect, press, result, row, searchField, test, treeUrl } from './vivarium.ts';

async function createFolders(other: ZooKeeper): Promise<void> {
  for (const folder of ['/a', '/b', '/c']) {
    await other.create(folder);
    for (const name of ['host', 'port']) await other.create(`${folder}/${name}`, name);
  }
}

test('the table, the tree and the results share a selection, on which the menu acts @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await createFolders(other);
  await vivarium.open(page, treeUrl('/a'));
  await page.getByLabel('Select host').click();
  await row(page, '/b').dblclick();
  await expect(row(page, '/b')).toHaveAttribute('aria-selected', 'true');
  // The keys act on a znode that was opened after the last tick.
  await page.keyboard.press('Delete');
  await press(page.getByRole('dialog', { name: 'Delete /b' }), 'Cancel');
  await row(page, '/b/port').click({ modifiers: ['ControlOrMeta'] });
  await expect(page.getByLabel('Select port')).toBeChecked();
  await searchField(page).fill('host');
  await row(page, '/c').locator('[data-open]').click();
  await row(page, '/c/host').locator('[data-box]').click();
  await result(page, '/a/host').click({ button: 'right' });
  await expect(page.getByRole('menu')).toContainText('3 selected');
  await page.getByRole('menuitem', { name: 'Delete…' }).click();
  await press(page, 'Delete 3 znodes');
  await expect(page.getByTestId('matches')).toHaveText('1 name matches');
  await expect(page.getByTestId('selection')).toHaveCount(0);
  await other.sync('/');
  const left = await Promise.all(
    ['/a', '/b', '/c'].map(async (path) => (await other.getChildren(path)).children),
  );
  expect(left).toEqual([['port'], ['host'], ['port']]);
});

test('a znode has the same nine entries everywhere, and a folder at most 25 controls @release', async ({
  page,
  vivarium,
  other,
}) => {
  await createFolders(other);
  await page.setViewportSize(LAPTOP);
  await vivarium.open(page, treeUrl('/a'));
  await row(page, '/a').locator('[data-open]').click();
  await expect(page.locator('[data-child]')).toHaveCount(2);
  const controls = page.locator('main :is(a[href], button, input, select, [tabindex="0"]):not(tbody *)');
  expect(await controls.filter({ visible: true }).count()).toBeLessThanOrEqual(25);
  const items = page.getByRole('menuitem').locator('span');
  const entries = 'Create child…,Rename…,Copy to…,Move to…,Export…,Copy path,Copy value,More,Delete…'.split(
    ',',
  );
  for (const place of [page.locator('[data-child=host] th'), row(page, '/a/host')]) {
    await place.click({ button: 'right' });
    await expect(items).toHaveText(entries);
    for (const key of ['End', 'ArrowUp', 'ArrowRight']) await page.keyboard.press(key);
    await expect(page.getByRole('menuitem', { name: 'Copy name' })).toBeFocused();
    await expectClean(page);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menuitem', { name: 'More' })).toBeFocused();
    await page.keyboard.press('Escape');
  }
  await vivarium.open(page, '/c/local/search?q=host&under=/a');
  await page.getByRole('link', { name: '/a/host' }).click({ button: 'right' });
  await expect(items).toHaveText(entries);
  await chooseMore(page, 'Quota');
  await expect(page.getByTestId('quota')).toBeVisible();
  await expect(searchField(page)).toHaveValue('');
});

test('open branches and scroll positions survive a reload and Back @release', async ({
  page,
  vivarium,
  other,
}) => {
  await createFolders(other);
  await Promise.all(Array.from({ length: 200 }, (_, at) => other.create(`/b/k${at}`, 'v')));
  await vivarium.open(page, treeUrl('/b'));
  for (const path of ['/a', '/b']) await row(page, path).locator('[data-open]').click();
  const [inTree, inTable] = [row(page, '/b/k130'), page.locator('[data-child=k130]')];
  await expect(row(page, '/b/k0')).toBeVisible();
  await expect(page.locator('[data-child=k0]')).toBeVisible();
  for (const box of ['#tree', '[data-long=true]'])
    await page.locator(box).evaluate((list) => list.scrollTo(0, 3_100));
  for (const each of [inTree, inTable]) await expect(each).toBeInViewport();
  await page.reload();
  for (const each of [inTree, inTable]) await expect(each).toBeInViewport();
  await inTable.getByRole('button', { name: 'k130' }).click();
  await expect(inTree).toHaveAttribute('aria-selected', 'true');
  await page.goBack();
  await expect(inTable).toBeInViewport();
  // The switch of ensembles opens this address if it cannot keep the path.
  await page.goto(`${vivarium.origin}/c/local/tree?resume=1`);
  await expect(page.getByTestId('node-path')).toHaveText('/b');
  await expect(row(page, '/a/host')).toBeVisible();
});

test('the rows of a selected folder are counted, and stay selected after filtering @release', async ({
  page,
  vivarium,
  other,
}) => {
  await createFolders(other);
  await vivarium.open(page, treeUrl('/'));
  await pressOn(page.getByLabel('Select a', { exact: true }));
  await pressOn(page.locator('[data-child=a] th button'));
  for (const count of [/^2 selected/, /^3 selected/]) {
    await pressOn(page.getByLabel('Select port'));
    await expect(page.getByTestId('selection')).toHaveText(count);
  }
  await pressOn(page.getByPlaceholder('Filter this table'));
  await page.keyboard.type('h');
  await expect(page.locator('[data-child]')).toHaveCount(1);
  await page.keyboard.press('Backspace');
  await expect(page.getByLabel('Select port')).toBeChecked();
  await expect(page.getByTestId('selection')).toHaveText(/^3 selected/);
});
