import type { Page } from '@playwright/test';

/** The menu entry of each page that is a tab with another name. */
const ENTRY_OF: Readonly<Record<string, string>> = {
  Largest: 'Tree',
  Sessions: 'Clients',
  Watches: 'Clients',
  Load: 'Clients',
};

const RECIPES = ['Locks', 'Elections', 'Queues', 'Groups', 'Config'];

/** Opens a page by its English name with the mouse: through the menu and its tab, or Jobs through the top bar. */
export async function openPage(page: Page, name: string): Promise<void> {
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
