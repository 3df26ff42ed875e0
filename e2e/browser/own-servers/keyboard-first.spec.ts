import type { Page } from '@playwright/test';
import { test } from '../reused-page.ts';
import { editor, expect, found, Vivarium } from '../vivarium.ts';

let demo: Vivarium;
test.afterEach(() => demo.discard());

const expectFocusInPage = (page: Page) =>
  expect.poll(() => page.evaluate(() => document.activeElement?.closest('main') != null)).toBe(true);

async function search(page: Page, text: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(text);
}

test('the keyboard skips to the page, kills the leader from the search, and keeps its place @ci', async ({
  page,
}) => {
  demo = await Vivarium.up();
  await demo.open(page, '/c/local');
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toContainText('3 of 3 voters');
  const leader = await found(verdict, /(?<=leader )zk-\d/);
  const skip = page.getByRole('button', { name: 'Skip to content' });
  await expect(skip).not.toBeInViewport();
  await page.keyboard.press('Tab');
  await expect(skip).toBeFocused();
  await expect(skip).toBeInViewport();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Connect your ensemble' })).toBeFocused();

  await search(page, 'partition');
  await expect(page.getByRole('option', { name: /^Isolate the leader/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await search(page, 'kill the leader');
  await expect(page.getByRole('option', { selected: true })).toContainText('Kill the leader');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog', { name: `Kill ${leader}?` });
  const kill = dialog.getByRole('button').last();
  await expect(kill).toBeEnabled();
  await expect(verdict).toContainText('3 of 3 voters');
  await kill.press('Enter');
  await expect(verdict).toContainText('2 of 3 voters');
  await expectFocusInPage(page);

  // This button disappears once the member runs.
  const start = page.getByRole('button', { name: `Start ${leader}` });
  await start.press('Enter');
  await expect(start).toHaveCount(0);
  await expectFocusInPage(page);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('region', { name: 'Tree' }).locator('button:focus')).toBeVisible();

  await page.getByRole('button', { name: 'Edit a config' }).press('Enter');
  await expect(editor(page)).toBeFocused();
});
