import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';

/** Defined in the page by `AXE_SOURCE`. */
declare const axe: typeof import('axe-core');
const AXE_SOURCE = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');

export const WIDE = { width: 1440, height: 900 };
/** A browser's viewport on a screen of 1366 by 768. */
export const LAPTOP = { width: 1366, height: 650 };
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

/** A box that scrolls by no more than this hides only a border or some padding, px. */
const NEEDLESS_PX = 4;

/**
 * Describes each box that scrolls sideways or has a needless scrollbar. The window's own scrollbar is always needless,
 * because pages scroll inside the frame. Code may scroll sideways, since wrapping would change its lines.
 */
export function scrollProblems(page: Page): Promise<string[]> {
  return page.evaluate((needlessPx) => {
    const problems: string[] = [];
    for (const box of document.querySelectorAll('*')) {
      if (!box.checkVisibility()) continue;
      const isWindow = box === document.documentElement;
      const { overflowX, overflowY } = getComputedStyle(box);
      const hasBar = (overflow: string, px: number): boolean =>
        overflow === 'scroll' || (px > 0 && (isWindow || overflow === 'auto'));
      const across = box.scrollWidth - box.clientWidth;
      const down = box.scrollHeight - box.clientHeight;
      const report = (problem: string): void => {
        const label = box.closest('[aria-label]')?.ariaLabel ?? 'the page';
        problems.push(`${[box.localName, ...box.classList].join('.')} in ${label} ${problem}`);
      };
      if (hasBar(overflowX, across) && (across <= needlessPx || !box.matches('pre, .cm-scroller')))
        report(`scrolls sideways by ${across} px`);
      if (hasBar(overflowY, down) && (down <= needlessPx || isWindow))
        report(`has a scrollbar for ${down} px`);
    }
    return problems;
  }, NEEDLESS_PX);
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
