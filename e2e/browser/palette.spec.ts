import { chooseMore } from './node-menu.ts';
import { expect, row, runCommand, test } from './vivarium.ts';

test('the palette opens pages, completes paths, and explains what a command will do @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/palette-target', 'x');
  await vivarium.open(page, '/c/local');
  await expect(page.getByTestId('verdict')).toContainText('voters · leader');
  const input = page.getByRole('combobox', { name: 'Znode, session, page, or command' });
  await runCommand(page, 'Go to Fail');
  await expect(page).toHaveURL(/\/c\/local\/failover/);

  await page.keyboard.press('Control+k');
  await input.fill('/palette');
  const target = page.getByRole('option', { name: '/palette-target' });
  await expect(target).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(input).toHaveValue('/palette-target');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/c\/local\/tree\?path=\/palette-target$/);

  await page.keyboard.press('Control+k');
  await input.fill('kill zk');
  await expect(page.getByRole('option', { name: /^Kill zk-1 .*voters/ })).toBeVisible();
  await input.fill('>nothing like it');
  await expect(page.getByText('No results. Paths start with /.')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(input).toHaveCount(0);
});

test('the palette finds znodes by a part of their name, members, and sessions whose id stays out of addresses @release', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/palette-deep', '/palette-deep/under', '/palette-deep/under/Some-Orders'])
    await other.create(path);
  await vivarium.open(page, '/c/local');
  await expect(page.getByTestId('verdict')).toContainText('voters · leader');
  await page.keyboard.press('Control+k');
  const input = page.getByRole('combobox', { name: 'Znode, session, page, or command' });
  await input.fill('some-ord');
  await expect(page.getByRole('option', { name: '/palette-deep/under/Some-Orders' })).toBeVisible();
  await expect(page.getByRole('option').first()).toHaveText('/palette-deep/under/Some-Orders');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/path=\/palette-deep\/under\/Some-Orders$/);

  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.keyboard.press('Control+k');
  const id = 'sessionId' in other.state ? String(other.state.sessionId) : '';
  await input.fill(id);
  await page.getByRole('option', { name: /^Session 0x/ }).click();
  await expect(page).toHaveURL(/\/c\/local\/sessions\?id=s-/);
  expect(asked.filter((url) => url.includes(id))).toEqual([]);

  await runCommand(page, 'Show member zk-2');
  await expect(page).toHaveURL(/\/c\/local\/ensemble\?member=2$/);
});

test('the palette opens the path in a pasted Chinese log line @release', async ({
  page,
  vivarium,
  other,
}) => {
  for (const path of ['/配置', '/配置/数据库']) await other.create(path);
  await vivarium.open(page, '/c/local');
  await expect(page.getByTestId('verdict')).toContainText('voters · leader');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('节点不存在：/配置/数据库，请检查');
  await expect(page.getByRole('option').first()).toHaveText('/配置/数据库');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL((url) => url.searchParams.get('path') === '/配置/数据库');
});

test('the palette offers bookmarked znodes on other pages @release', async ({ page, vivarium, other }) => {
  await other.create('/favourite');
  await vivarium.open(page, '/c/local/tree');
  await row(page, '/favourite').click({ button: 'right' });
  await chooseMore(page, 'Bookmark this znode');
  await page.getByRole('link', { name: 'Metrics' }).click();
  await page.keyboard.press('Control+k');
  await page.getByRole('option', { name: '/favourite bookmark' }).click();
  await expect(page).toHaveURL(/tree\?path=\/favourite/);
});
