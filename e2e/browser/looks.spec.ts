import { mayRepeat } from './may-repeat.ts';
import { accessibilityProblems, expectFitting, PHONE, prefer } from './page-checks.ts';
import { editor, expect, row, test, treeUrl } from './vivarium.ts';

mayRepeat('measures the layout of a live page');

test('theme and language can be changed and persist after a reload @ci', async ({ page, vivarium }) => {
  await vivarium.open(page, treeUrl('/'));
  await expect(row(page, '/zookeeper')).toBeVisible();
  const ground = () => page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  const dark = await ground();
  await prefer(page, 'Light');
  await expect.poll(ground).not.toBe(dark);
  const light = await ground();
  await prefer(page, '简体中文');
  await expect(page.getByRole('region', { name: '节点树' })).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await page.reload();
  await expect(page.getByRole('region', { name: '节点树' })).toBeVisible();
  await expect.poll(ground).toBe(light);
});

test('at 390 by 844 px the list and the node are each one tap away @release', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/narrow', 'small');
  await page.setViewportSize(PHONE);
  await vivarium.open(page, treeUrl('/narrow'));
  // A link to a znode without children opens its data.
  await expect(editor(page)).toBeVisible();
  await page.getByRole('button', { name: 'Back to the list' }).click();
  await expect(row(page, '/narrow')).toBeVisible();
  await expectFitting(page);
  await row(page, '/narrow').click();
  await expect(editor(page)).toHaveText('small');
  await expectFitting(page);
  await expect(row(page, '/narrow')).toBeHidden();
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('nothing is animated with reduced motion @release', async ({ page, vivarium, other }) => {
  await other.create('/still');
  await vivarium.open(page, treeUrl('/still'));
  await row(page, '/still').dblclick();
  await other.create('/still/new');
  await expect(row(page, '/still/new')).toBeVisible();
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});
