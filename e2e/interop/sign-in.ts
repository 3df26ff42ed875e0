import type { Page } from '@playwright/test';

/** Fills in and sends the form for local accounts, which the page must be showing. */
export async function submitSignIn(page: Page, name: string, password: string): Promise<void> {
  await page.locator('input[name=name]').fill(name);
  await page.locator('input[name=password]').fill(password);
  await page.locator('button.primary').click();
}
