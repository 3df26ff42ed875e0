import type { Page } from '@playwright/test';

/** The menu entry of each page that is a tab with another name. */
const ENTRY_OF: Readonly<Record<string, string>> = {
  Search: 'Tree',
  Largest: 'Tree',
  Members: 'Ensemble',
  Sessions: 'Clients',
  Watches: 'Clients',
  Load: 'Clients',
  Locks: 'Recipes',
  Elections: 'Recipes',
  Queues: 'Recipes',
  Groups: 'Recipes',
  Config: 'Recipes',
  Kafka: 'Recipes',
  Audit: 'Activity',
};

/** Opens a page by its English name with the mouse: through the menu and its tab, or Jobs through the top bar. */
export async function openPage(page: Page, name: string): Promise<void> {
  if (name === 'Jobs') {
    await page.getByTitle('Jobs (G J)').click();
    await page.getByRole('link', { name: 'Show all jobs' }).click();
    return;
  }
  const link = (navigation: string, text: string) =>
    page.getByRole('navigation', { name: navigation }).getByRole('link', { name: new RegExp(`^${text}`) });
  const entry = ENTRY_OF[name];
  await link('Pages', entry ?? name).click();
  if (entry !== undefined) await link(`Tabs of ${entry}`, name).click();
}
