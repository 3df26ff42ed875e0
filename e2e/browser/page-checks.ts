import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';

/** Defined in the page by `AXE_SOURCE`. */
declare const axe: typeof import('axe-core');
const AXE_SOURCE = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');

export const WIDE = { width: 1440, height: 900 };
export const PHONE = { width: 390, height: 844 };

/** Returns the accessibility problems that axe finds, each with the elements that have it. */
export async function accessibilityProblems(page: Page): Promise<string[]> {
  // Load axe only once per document, because compiling axe takes as long as running it.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(AXE_SOURCE);
  return page.evaluate(async () => {
    const { violations } = await axe.run({ resultTypes: ['violations'], selectors: false });
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
  });
}

/** Returns by how many px the page is wider than the window. */
function excessWidth(page: Page): Promise<number> {
  return page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
}

/** Waits until the page is no wider than the window. Polls, because the layout may still change. */
export async function expectFitting(page: Page): Promise<void> {
  await expect.poll(() => excessWidth(page), page.url()).toBeLessThanOrEqual(0);
}

/** Expects no accessibility problems and nothing wider than the window. */
export async function expectClean(page: Page): Promise<void> {
  expect(await accessibilityProblems(page), page.url()).toEqual([]);
  await expectFitting(page);
}

/** Chooses a theme or a language in the menu of the top bar, and closes the menu. */
export async function prefer(page: Page, name: string): Promise<void> {
  const menu = page.getByTestId('preferences');
  await menu.click();
  await page.getByRole('button', { name, exact: true }).click();
  await menu.click();
}

/** A theme and a language. The two styles cover both themes and both languages. */
export type Style = 'English, dark' | 'Chinese, light';

/** Runs a check in the current `Style`, then switches to the other without a reload and runs it again. */
export async function inBothStyles(page: Page, check: (style: Style) => Promise<void>): Promise<void> {
  const isChinese = (await page.locator('html').getAttribute('lang')) === 'zh-CN';
  await check(isChinese ? 'Chinese, light' : 'English, dark');
  await page.emulateMedia({ colorScheme: isChinese ? 'dark' : 'light' });
  await prefer(page, isChinese ? 'English' : '简体中文');
  await expect(page.locator('html')).toHaveAttribute('lang', isChinese ? 'en' : 'zh-CN');
  await check(isChinese ? 'English, dark' : 'Chinese, light');
}
