import type { Locator, Page } from '@playwright/test';

/** Opens the menu of the selected znode, in either language, and returns its item "Delete…". */
export async function deleteItem(page: Page): Promise<Locator> {
  await page.locator('#node-acts').click();
  return page.getByRole('menuitem', { name: /^(Delete|删除)…/ });
}

export async function chooseDelete(page: Page): Promise<void> {
  await (await deleteItem(page)).click();
}

/** Chooses an item of the submenu of a znode's menu, which must be open. */
export async function chooseMore(page: Page, name: string): Promise<void> {
  await page.getByRole('menuitem', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Opens the tab Watches of the selected znode through its menu. */
export async function showWatches(page: Page): Promise<void> {
  await page.locator('#node-acts').click();
  await chooseMore(page, 'Watches');
}
