import { expectClean } from './page-checks.ts';
import { expect, test } from './vivarium.ts';

test('the manual opens from the palette, and has navigation, translations and a search @release', async ({
  page,
  vivarium,
}) => {
  await vivarium.open(page, '/c/local/ensemble');
  await expect(page.getByTestId('verdict')).toContainText('voters · leader');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Znode, session, page, or command' }).fill('help');
  const opened = page.context().waitForEvent('page');
  await page.getByRole('option', { name: 'Help: open the manual' }).click();
  const manual = await opened;
  const title = manual.getByRole('heading', { level: 1 });
  await expect(title).toHaveText('First steps');
  await expectClean(manual);

  await manual.getByRole('navigation').getByRole('link', { name: 'Backups', exact: true }).click();
  await expect(title).toHaveText('Backups');
  await manual.getByRole('link', { name: '简体中文' }).click();
  await expect(title).toHaveText('备份');

  await manual.route('**/search.zh.json', (route) => route.abort());
  await manual.getByRole('searchbox').fill('排查');
  await expect(manual.getByRole('status')).toContainText('无法加载');
  await manual.unrouteAll();
  await manual.getByRole('searchbox').fill('排查 connectionloss');
  await expect(manual.getByRole('status')).toContainText('匹配的章节数');
  await manual.keyboard.press('Enter');
  await expect(manual).toHaveURL(/troubleshooting\.zh\.html#connectionloss$/);
});
