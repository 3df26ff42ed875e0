import { expect, type Page } from '@playwright/test';

/** Expects the live page Failover to show its ring, lanes and sentences whole, without scrolling. */
export async function expectAllInView(page: Page): Promise<void> {
  await expect(page).toHaveURL(/\/failover$/);
  for (const name of ['Failover', 'What happened', 'History'])
    await expect(page.getByRole('region', { name, exact: true })).toBeInViewport({ ratio: 1 });
}
