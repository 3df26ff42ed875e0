import type { Page } from '@playwright/test';
import { expectClean, LAPTOP } from './page-checks.ts';
import { editor, expect, press, test, treeUrl } from './vivarium.ts';

const choices = (page: Page) => page.getByTestId('conflict').getByRole('button');
const json = (limit: number, beat: number, padding = ''): string => JSON.stringify({ limit, beat, padding });

test('JSON that another client keeps updating is merged once and saved, and its text stays in place @ci', async ({
  page,
  vivarium,
  other,
}) => {
  await other.create('/live', json(1, 0));
  await page.setViewportSize(LAPTOP);
  await vivarium.open(page, treeUrl('/live'));
  const limit = page.locator('.cm-line', { hasText: 'limit' });
  await limit.click();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.type('0');
  const place = await limit.boundingBox();
  await other.setData('/live', json(1, 1));
  await expect(choices(page)).toHaveText(['Compare', 'Merge', 'Keep theirs', 'Use mine']);
  expect(await limit.boundingBox()).toEqual(place);
  await expectClean(page);
  await press(page, 'Merge');
  await expect(editor(page)).toContainText('"beat": 1');
  await other.setData('/live', json(1, 2));
  await expect(page.getByTestId('conflict')).toBeVisible();
  await page.keyboard.press('Control+s');
  const review = page.getByTestId('review');
  await expect(review).toContainText('− version 2');
  await other.setData('/live', json(1, 3));
  await expect(review).toContainText('− version 3');
  await review.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByTestId('node-version')).toHaveText('version 4');
  expect(Buffer.from((await other.getData('/live')).data ?? []).toString()).toBe(json(10, 3));
});

test('a cell merges a value that it cannot show, and opens conflicting lines in the editor @ci', async ({
  page,
  vivarium,
  other,
}) => {
  const padding = 'x'.repeat(300);
  await other.create('/app');
  await other.create('/app/a', json(1, 0));
  await vivarium.open(page, treeUrl('/app'));
  await page.locator('[data-editable=true]').click();
  await page.keyboard.type(`${json(2, 0)}\n`);
  await other.setData('/app/a', json(1, 1, padding));
  await expect(choices(page)).toHaveText(['Compare', 'Merge', 'Keep theirs', 'Use mine']);
  await press(page, 'Merge');
  await expect(page.getByTestId('conflict')).toHaveCount(0);
  await other.setData('/app/a', json(3, 2, padding));
  await press(page, 'Merge');
  await expect(editor(page)).toBeFocused();
  await other.setData('/app/a', json(4, 3, padding));
  await press(page, 'Merge');
  await expect(page.locator('.cm-line')).toHaveText([
    '{',
    '<<<<<<< mine',
    '"limit": 2,',
    '=======',
    '"limit": 4,',
    '>>>>>>> theirs',
    '"beat": 3,',
    /padding/,
    '}',
  ]);
});
