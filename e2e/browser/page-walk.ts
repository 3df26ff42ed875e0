import type { Page, Request } from '@playwright/test';
import { LAPTOP, scrollProblems } from './page-checks.ts';
import { expect, treeUrl } from './vivarium.ts';

/** Returns the URLs of the menu's entries and their tabs, of Jobs, and of views within pages. */
export async function addresses(page: Page, znode: string): Promise<string[]> {
  const pages = new Set<string>();
  const links = page.getByRole('navigation').getByRole('link');
  for (const entry of await page.getByRole('navigation').first().getByRole('link').all()) {
    if ((await entry.getAttribute('aria-current')) === 'page') continue;
    const heading = await page.locator('main h1').evaluateHandle((element) => element);
    await entry.click();
    // The heading is replaced together with the tabs.
    await expect.poll(() => heading.evaluate((element) => element.isConnected)).toBe(false);
    if ((await entry.getAttribute('href'))?.endsWith('/applications')) {
      // The kinds of recipes are listed only on their own pages.
      await expect(page.getByTestId('applications-verdict')).toBeVisible();
      await page.getByRole('link', { name: /^Recipes/ }).click();
      await expect(page.getByRole('navigation', { name: 'Recipes tabs' })).toBeVisible();
    }
    for (const href of await links.evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? '')))
      pages.add(href.replace(/\?(?!view=).*/, ''));
  }
  const some = ['', '/watches', '/applications', '/recipes/queues'].map((path) => `/c/local${path}`);
  expect([...pages]).toEqual(expect.arrayContaining(some));
  return [...pages, '/c/local/jobs', treeUrl(znode), '/c/local/ensemble?member=1'];
}

/** Opens a page through the router, and waits until it has its data. Loading a document takes much longer. */
export async function visit(page: Page, address: string): Promise<void> {
  const loading = new Set<Request>();
  const begin = (request: Request): unknown => loading.add(request);
  const end = (request: Request): unknown => loading.delete(request);
  page.on('request', begin).on('requestfinished', end).on('requestfailed', end);
  await page.evaluate((url) => history.pushState(null, '', url), address);
  const countLoading = async (): Promise<number> => {
    await expect(page.locator('main h1')).toBeVisible();
    const before = loading.size;
    await page.evaluate(
      () => new Promise((idle) => setTimeout(() => requestIdleCallback(idle, { timeout: 500 }), 100)),
    );
    return before + loading.size;
  };
  await expect.poll(countLoading, { message: address, intervals: [10] }).toBe(0);
  page.off('request', begin).off('requestfinished', end).off('requestfailed', end);
}

/** A list can be a pixel too long by chance, so a problem counts only if it remains in a slightly taller window. */
export async function lastingScrollProblems(page: Page): Promise<string[]> {
  const problems = await scrollProblems(page);
  if (problems.length === 0) return [];
  await page.setViewportSize({ ...LAPTOP, height: LAPTOP.height + 30 });
  const remaining = await scrollProblems(page);
  await page.setViewportSize(LAPTOP);
  return remaining.length === 0 ? [] : problems;
}
