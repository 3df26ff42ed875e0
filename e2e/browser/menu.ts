import { expect, type Page } from '@playwright/test';

/** The menu entry of each page that is a tab with another name. */
const ENTRY_OF: Readonly<Record<string, string>> = {
  Largest: 'Tree',
  Sessions: 'Clients',
  Watches: 'Clients',
  Load: 'Clients',
};

const RECIPES = ['Locks', 'Elections', 'Queues', 'Groups', 'Config'];

/**
 * Opens a page by its English name, and waits until it is shown. The previous page stays until the code of the next one
 * has loaded, and may have links and buttons with the same names.
 */
export async function openPage(page: Page, name: string): Promise<void> {
  await requestPage(page, name);
  // The title of Tree is the name of the selected znode.
  if (name === 'Tree') await expect(page.locator('#tree')).toBeVisible();
  else await expect(page).toHaveTitle(new RegExp(`(^| · )${name === 'Clients' ? 'Sessions' : name}( · |$)`));
}

/** Requests a page with the mouse: through the menu and its tab, or Jobs through the top bar. */
export async function requestPage(page: Page, name: string): Promise<void> {
  if (name === 'Jobs') {
    await page.getByTitle('Jobs (G J)').click();
    await page.getByRole('link', { name: 'Show all jobs' }).click();
    return;
  }
  const link = (navigation: string, text: string) =>
    page.getByRole('navigation', { name: navigation }).getByRole('link', { name: new RegExp(`^${text}`) });
  if (RECIPES.includes(name)) {
    const tab = link('Recipes tabs', name);
    if (!page.url().includes('/recipes/')) {
      await link('Pages', 'Applications').click();
      await link('Applications tabs', 'Recipes').click();
    }
    await tab.click();
    return;
  }
  const entry = ENTRY_OF[name];
  await link('Pages', entry ?? name).click();
  if (entry !== undefined) await link(`${entry} tabs`, name).click();
}
