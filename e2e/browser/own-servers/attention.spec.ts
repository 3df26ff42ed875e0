import { test } from '../reused-page.ts';
import { expect, Vivarium } from '../vivarium.ts';

test('many routine writes never push an important event out of the overview @release', async ({ page }) => {
  // Activity names a limited number of znodes per minute, which earlier tests on a shared server may have used up.
  const vivarium = await Vivarium.start();
  try {
    const other = await vivarium.client();
    await page.setViewportSize({ width: 1440, height: 900 });
    await vivarium.open(page, '/c/local');
    const events = page.getByRole('region', { name: 'Events' });
    await expect(events.getByRole('row').filter({ hasText: 'became leader' }).first()).toBeVisible();
    await other.create('/busy');
    for (let at = 0; at < 300; at += 1) await other.setData('/busy', String(at));
    await other.create('/settings', 'changed by another client');
    await expect(events).toContainText('/settings created');
    await expect(events).not.toContainText('/busy');
    await events.getByRole('button', { name: 'All' }).click();
    await expect(events.getByRole('table', { name: 'Events' })).toContainText('/busy');
    await events.getByRole('button', { name: 'Busiest' }).click();
    await expect(events.getByRole('row', { name: '/busy' }).first()).toContainText(/\d{2,} changes/);
    await events.getByRole('button', { name: 'Important' }).click();
    await expect(events.getByRole('row').filter({ hasText: 'became leader' }).first()).toBeVisible();
    // Findings above the pane leave it as little height as this window does.
    await page.setViewportSize({ width: 1440, height: 530 });
    await expect(events.getByRole('cell').first()).toBeInViewport({ ratio: 1 });
    await other.close();
  } finally {
    await vivarium.discard();
  }
});
