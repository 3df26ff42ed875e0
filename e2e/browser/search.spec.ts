import { mayRepeat } from './may-repeat.ts';
import { expect, press, result, row, searchField, test, treeUrl } from './vivarium.ts';

mayRepeat('waits for jobs');

test('a search finds names and data, replaces text, follows an edit, and is kept in the address @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/find');
  await other.create('/find/needle-1', 'hay');
  await other.create('/find/stack', 'hay needle hay');
  await other.create('/find/other', 'hay');
  await vivarium.open(page, '/c/local/tree');
  await expect(row(page, '/zookeeper')).toBeVisible();
  await page.keyboard.press('Control+Shift+F');
  await page.getByLabel('Text to find', { exact: true }).fill('needle');
  await page.keyboard.press('Enter');
  const hits = page.getByTestId('hits');
  await expect(hits.locator('[data-what=name]')).toContainText('/find/needle-1');
  await expect(hits.locator('[data-what=data]')).toContainText('/find/stack');
  await expect(page.getByTestId('job')).toHaveAttribute('data-state', 'done');
  await page.reload();
  await expect(hits.locator('[data-what=data]')).toContainText('/find/stack');
  await expect(page.getByLabel('Text to find', { exact: true })).toHaveValue('needle');
  await page.getByRole('button', { name: 'Replace…' }).click();
  await page.getByLabel('Replace with').press('Enter');
  await expect(page.getByTestId('changed-lines')).toHaveText('hay needle hay → hay  hay');
  await page.getByLabel('Replace with').fill('needles');
  await expect(page.getByTestId('changed-lines')).toHaveText('hay needle hay → hay needles hay');
  await page.getByRole('button', { name: 'Replace in 1 value' }).click();
  await expect(hits.locator('[data-what=data]')).toContainText('hay needles hay');
  await hits.getByRole('link', { name: '/find/stack' }).click();
  await expect(row(page, '/find/stack')).toHaveAttribute('aria-selected', 'true');
  await other.setData('/find/stack', 'one needle');
  await expect(page.getByRole('main')).toContainText('one needle');
  await page.goBack();
  await expect(hits.locator('[data-what=data]')).toContainText('one needle');
});

test('a link to a search runs it, and a pattern matches the whole name @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/globs');
  await other.create('/globs/app-1.json');
  await other.create('/globs/app-1.json.bak');
  await vivarium.open(page, '/c/local/search?q=app-?.json&in=name&as=glob&under=/globs');
  const hits = page.getByTestId('hits');
  await expect(hits.getByRole('link')).toHaveText(['/globs/app-1.json']);
  await expect(page).toHaveURL(/job=/);
});

test('the largest nodes and subtrees are listed, largest first @ci', async ({ page, vivarium, other }) => {
  await other.create('/sizes');
  await other.create('/sizes/large', 'x'.repeat(5_000));
  await other.create('/sizes/small', 'x');
  await vivarium.open(page, '/c/local/search?view=sizes&under=/sizes');
  await page.getByRole('button', { name: 'Measure' }).click();
  await expect(page.locator('[data-list=node] a').first()).toHaveText('/sizes/large');
  await expect(page.locator('[data-list=subtree] a').first()).toHaveText('/sizes');
  await expect(page.locator('[data-list=children] a').first()).toHaveText('/sizes');
});

test('the field shows all matches in one live table, Ctrl K counts the same, and Enter adds values @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const names = Array.from({ length: 12 }, (_, at) => `pay-${at}`);
  for (const folder of ['/prod', '/test'])
    for (const name of ['', ...names.map((each) => `/${each}`), '/pay-0/below', '/url'])
      await other.create(folder + name, name === '/url' ? 'http://pay-host' : '');
  await vivarium.open(page, treeUrl('/test'));
  const count = page.getByTestId('matches');
  await searchField(page).fill('pay-');
  await expect(count).toHaveText('24 names match');
  await expect(page.locator('[data-result]')).toHaveCount(24);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('pay-');
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('24 znodes');
  await expect(page.getByRole('option', { name: /^\/\w+\/pay-/ })).toHaveCount(24);
  await page.keyboard.press('Escape');
  await other.create('/prod/pay-new', 'fresh');
  await expect(result(page, '/prod/pay-new')).toContainText('fresh');
  for (const path of ['/prod', '/prod/pay-0']) await row(page, path).locator('[data-open]').click();
  await expect(row(page, '/prod/pay-0/below')).toBeVisible();
  await other.delete('/prod/pay-new');
  await expect(count).toHaveText('24 names match');
  await page.getByLabel('Only in /test').click();
  await expect(count).toHaveText('12 names match');
  await searchField(page).press('Enter');
  await expect(count).toHaveText('13 matches in names and values');
  await other.create('/test/later', 'pay-host');
  await expect(result(page, '/test/later')).toContainText('pay-host');
  await press(page, 'Replace…');
  await page.getByLabel('Replace with').fill('bill-');
  await page.getByLabel('Whole words only').uncheck();
  await press(page, 'Replace in 2 values');
  await expect(count).toHaveText('12 matches in names and values');
  expect((await other.exists('/prod/url'))?.version).toBe(0);
});
