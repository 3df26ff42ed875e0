import type { Page } from '@playwright/test';
import { expect } from './vivarium.ts';

/** Deletes the only backup, because the other tests of this worker expect none. */
export async function deleteBackup(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Backups', exact: true }).click();
  await page.locator('[data-backup]').getByRole('rowheader').click();
  await page.getByRole('button', { name: 'Actions', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Delete…' }).click();
  await page.getByRole('button', { name: 'Delete backup' }).click();
  await expect(page.locator('[data-backup]')).toHaveCount(0);
}
