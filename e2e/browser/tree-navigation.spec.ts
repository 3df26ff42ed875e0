import type { Route } from '@playwright/test';
import { LAPTOP } from './page-checks.ts';
import { jumpTo, pressOn } from './real-input.ts';
import { editor, expect, result, row, searchField, test, treeUrl } from './vivarium.ts';

test.beforeEach(async ({ page, other }) => {
  await page.setViewportSize(LAPTOP);
  for (const path of ['/n', '/n/prod', '/n/test']) await other.create(path);
  for (const path of ['/n/prod/host', '/n/test/host']) await other.create(path, 'db-old');
});

test('the focus follows each navigation, but stays in a field that was clicked meanwhile @ci', async ({
  page,
  vivarium,
}) => {
  const table = page.getByRole('grid', { name: 'Child znodes' });
  await vivarium.open(page, treeUrl('/'));
  await pressOn(searchField(page));
  await jumpTo(page, '/n');
  await expect(table.filter({ hasText: 'prod' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(table.filter({ hasText: 'host' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(editor(page)).toBeFocused();
  await page.goBack();
  await expect(table).toBeFocused();

  let respond = (): void => {};
  const clicked = new Promise<void>((resolve) => {
    respond = resolve;
  });
  await page.route(/children\/listing/, (route) => clicked.then(() => route.continue()));
  await jumpTo(page, '/n/test');
  await expect(page.getByTestId('node-path')).toHaveText('/n/test');
  await pressOn(searchField(page));
  respond();
  await expect(table).toBeVisible();
  await expect(searchField(page)).toBeFocused();
});

test('a link scrolls the tree to its znode while the open branches above it load @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const folders = ['/d', '/c', '/b', '/a'];
  for (const folder of folders) {
    await other.create(folder);
    await Promise.all(Array.from({ length: 30 }, (_, nth) => other.create(`${folder}/k${nth}`)));
  }
  await vivarium.open(page, treeUrl('/'));
  for (const folder of folders) await pressOn(row(page, folder).locator('[data-open]'));
  await expect(row(page, '/a/k0')).toBeVisible();
  for (const path of ['/n', '/n/test/host', '/c/k20']) {
    await vivarium.open(page, treeUrl(path));
    await expect
      .poll(() => page.getByRole('tree').evaluate((tree) => tree.scrollHeight))
      .toBeGreaterThan(1_400);
    await expect(page.getByRole('tree')).not.toContainText('Loading');
    await expect(row(page, path)).toBeInViewport();
  }
});

test('a saved search result keeps its row, and the others their labels, until the next search @ci', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page, treeUrl('/', '&q=db-old&values=1'));
  const saved = result(page, '/n/test/host');
  await pressOn(saved.locator('[data-editable=true]'));
  await page.keyboard.type('db-new\n');
  await pressOn(page.getByRole('button', { name: /^Save/ }));
  await expect(page.getByTestId('matches')).toContainText('1 edited row no longer matches');
  await expect(saved.locator('[data-value]')).toHaveText('db-new');
  await expect(result(page, '/n/prod/host').getByText('prod/', { exact: true })).toBeVisible();
  await pressOn(searchField(page));
  for (const key of ['Backspace', 'Enter']) await page.keyboard.press(key);
  await expect(page.locator('[data-result]')).toHaveText([/prod/]);
});

test('Tab and Enter in a dialog that is still loading never join two texts @ci', async ({
  page,
  vivarium,
}) => {
  const dialog = page.getByRole('dialog');
  const typeAhead = async (keys: readonly string[]): Promise<void> => {
    await vivarium.open(page, treeUrl('/n'));
    await expect(page.getByRole('grid', { name: 'Child znodes' })).toBeVisible();
    const script = Promise.withResolvers<Route>();
    await page.route(/create-dialog.*\.js/, script.resolve, { times: 1 });
    await pressOn(page.getByRole('button', { name: 'Create child' }));
    for (const key of keys) await page.keyboard.press(key);
    await (await script.promise).continue();
    await expect(dialog.getByLabel('Name')).toBeVisible();
  };
  for (const key of ['Tab', 'Enter']) {
    await typeAhead(['a', key, 'b']);
    await page.keyboard.press('c');
    await expect(dialog.getByRole('textbox', { name: /^This text was not added/ })).toHaveValue('a\nbc');
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('toast')).toContainText(/was not added: a\sbc/);
    await expect(dialog.getByLabel('Name')).toHaveValue('');
  }
  await typeAhead(['a', 'Tab', 'Tab']);
  await expect(dialog.getByRole('textbox', { name: /^This text was not added/ })).toHaveValue('a');
  await page.keyboard.press('Escape');
  await typeAhead(['a', 'Tab']);
  await page.keyboard.press('b');
  await expect(dialog.getByLabel('Name')).toHaveValue('a');
});

test('a click cancels a dialog that is still loading, and gets the keys @ci', async ({ page, vivarium }) => {
  await vivarium.open(page, treeUrl('/n'));
  await expect(page.getByRole('grid', { name: 'Child znodes' })).toBeVisible();
  const requested = new Promise<Route>((resolve) => void page.route(/create-dialog.*\.js/, resolve));
  await pressOn(page.getByRole('button', { name: 'Create child' }));
  const script = await requested;
  await pressOn(searchField(page));
  await page.keyboard.type('ho');
  await script.continue();
  await page.keyboard.type('st');
  await expect(page.locator('[data-result]')).toHaveCount(2);
  await expect(searchField(page)).toHaveValue('host');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('Back shows the open znode again after siblings were added before it', async ({
  page,
  vivarium,
  other,
}) => {
  const create = (count: number, nameOf: (nth: number) => number) =>
    Promise.all(
      Array.from({ length: count }, (_, nth) => other.create(`/n/h${String(nameOf(nth)).padStart(5, '0')}`)),
    );
  await create(1_500, (nth) => nth * 10);
  await vivarium.open(page, treeUrl('/n/h07000'));
  await expect(row(page, '/n/h07000')).toBeInViewport();
  await pressOn(
    page
      .getByRole('navigation')
      .first()
      .getByRole('link', { name: /^Health/ }),
  );
  await expect(row(page, '/n/h07000')).toHaveCount(0);
  await create(200, (nth) => nth * 30 + 1_005);
  await page.goBack();
  await expect(row(page, '/n/h07000')).toHaveAttribute('aria-setsize', '1702');
  await expect(page.getByRole('tree')).not.toContainText('Loading');
  await expect(row(page, '/n/h07000')).toBeInViewport();
});
